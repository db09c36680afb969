package io.tallystick.fx.app.console.club;

import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.event.defaults.CoverPaid;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The part of a defaulter's dues that covers and loss shares have met, less recoveries. It is read
 * from transfers, since the desk forgets a default at its reinstatement.
 */
final class BorneByOthers {
  private BorneByOthers() {}

  /** Minor units, under the first value date of each default since a date. */
  static Map<Position, Long> since(Ledger ledger, LocalDate first) {
    // A value date begins a day earlier in the easternmost zones.
    long fromNs =
        TimeUnit.SECONDS.toNanos(first.minusDays(1).atStartOfDay().toEpochSecond(ZoneOffset.UTC));
    List<Settled> rows = new ArrayList<>(read(ledger, Code.DEFAULT_RECORD, fromNs));
    if (rows.isEmpty()) {
      return Map.of();
    }
    List.of(Code.COVER, Code.LOSS_SHARE, Code.RECOVERY)
        .forEach(code -> rows.addAll(read(ledger, code, fromNs)));
    rows.sort(Comparator.comparingLong(Settled::timestampNs));
    DefaultBook book = new DefaultBook();
    Map<Position, Long> amounts = new HashMap<>();
    for (Settled row : rows) {
      if (row.code() == Code.DEFAULT_RECORD) {
        book.take(DefaultEvents.ofBook(row));
        continue;
      }
      Movement money = row.movement();
      boolean isRecovery = row.code() == Code.RECOVERY;
      String bank = Accounts.memberOf(isRecovery ? money.debit() : money.credit());
      boolean isToProvider =
          row.code() == Code.COVER && !CoverPaid.of(row).order().bank().equals(bank);
      if (!isToProvider && !book.shortDays(bank).isEmpty()) {
        amounts.merge(
            new Position(bank, money.ledger(), book.shortDays(bank).first()),
            isRecovery ? -money.amount() : money.amount(),
            Long::sum);
      }
    }
    return amounts;
  }

  private static List<Settled> read(Ledger ledger, int code, long fromNs) {
    return ledger.find(Query.of(code).between(fromNs, Long.MAX_VALUE));
  }
}
