package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * Finds the first statement that has missed the account's {@code statement_due}. With 08:00,
 * Friday's statement is overdue after 08:00 on Monday.
 */
public final class OverdueStatement {
  private OverdueStatement() {}

  /**
   * @param latestClosed closing day of the latest loaded statement; empty before the first
   */
  public static Optional<Finding> find(
      BankIds ids,
      BankTables tables,
      Nostro nostro,
      Optional<LocalDate> latestClosed,
      Instant now) {
    LocalDate next =
        latestClosed
            .map(closed -> closed.plusDays(1))
            .filter(nostro.from()::isBefore)
            .orElse(nostro.from());
    LocalDate day = tables.calendars().businessDayFrom(nostro.currency(), next);
    Optional<ZonedDateTime> due = tables.statementDue(nostro, day);
    if (due.isEmpty() || !now.isAfter(due.get().toInstant())) {
      return Optional.empty();
    }
    String key = nostro.name() + "/overdue/" + day;
    String what =
        "the statement of %s was due on %s at %s %s: import it or a later one, or add the day to holidays.csv if the bank was closed"
            .formatted(day, due.get().toLocalDate(), due.get().toLocalTime(), nostro.zone());
    return Optional.of(Finding.fault(ids.itemName(key), key, ItemKind.OVERDUE, day, 0, what));
  }
}
