package io.tallystick.rehearsal;

import io.tallystick.fx.trades.event.Turn;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;

/** The order in which the desk settles value dates. It may open a missed one after later ones. */
final class ValueDateOrder {
  private final Map<LocalDate, Long> openedNs = new HashMap<>();
  private final Map<LocalDate, Long> closedNs = new HashMap<>();

  void read(Settled row) {
    Turn turn = Turn.of(row);
    if (turn.kind() == Turn.Kind.OPEN) {
      openedNs.putIfAbsent(turn.valueDate(), row.timestampNs());
    } else if (turn.kind() == Turn.Kind.CLOSE) {
      closedNs.put(turn.valueDate(), row.timestampNs());
    }
  }

  /** Whether a date is later than another, or was first opened after the other had closed. */
  boolean follows(LocalDate date, LocalDate other) {
    return date.isAfter(other)
        || openedNs.getOrDefault(date, 0L) > closedNs.getOrDefault(other, Long.MAX_VALUE);
  }
}
