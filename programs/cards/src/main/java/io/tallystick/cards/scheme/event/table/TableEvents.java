package io.tallystick.cards.scheme.event.table;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** Reads the events of tables. */
public final class TableEvents {
  private TableEvents() {}

  /** Empty if the transfer has no note, or is of another kind. */
  public static Optional<Event> read(TransferRow row) {
    if (row.note().isEmpty()) {
      return Optional.empty();
    }
    return switch (row.code()) {
      case Code.TABLE -> Optional.of(TableChanged.of(row));
      case Code.TABLE_PART -> Optional.of(TablePartStored.of(row));
      default -> Optional.empty();
    };
  }
}
