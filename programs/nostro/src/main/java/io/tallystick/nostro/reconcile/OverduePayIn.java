package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.table.Nostro;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Finds a manual pay-in that the bank should have reported by now. It never arrived, or the member
 * was also credited for it under another name. A pay-in that is recorded on Friday is overdue once
 * Tuesday's statement lacks it.
 */
public final class OverduePayIn {
  private OverduePayIn() {}

  /** The name of a pay-in's item. Unlike its reference, it is unique among all currencies. */
  public static String name(BankIds ids, Typed payIn) {
    return ids.itemName(key(payIn));
  }

  private static String key(Typed payIn) {
    return "overdue-pay-in/" + payIn.id();
  }

  /**
   * @param payIn one that no entry is matched with
   * @param latestClosed closing day of the latest statement that could have it
   */
  static Optional<Finding> find(
      BankIds ids, BankTables tables, Nostro nostro, Typed payIn, LocalDate latestClosed) {
    LocalDate day = nostro.dayAt(payIn.timestampNs());
    LocalDate next = tables.calendars().businessDayFrom(nostro.currency(), day.plusDays(1));
    if (!latestClosed.isAfter(next)) {
      return Optional.empty();
    }
    String what =
        "no statement up to %s has the manual pay-in %s of %s: cancel it if it never arrived, or was credited twice"
            .formatted(latestClosed, payIn.reference(), payIn.member());
    return Optional.of(
        Finding.fault(
            name(ids, payIn), key(payIn), ItemKind.OVERDUE_PAY_IN, day, payIn.amount(), what));
  }

  /** The item of recorded funding that the statement of its value date lacks. */
  static Optional<Finding> ofFunding(BankIds ids, Typed funding, FundingDates dates) {
    if (!dates.isMissed(funding)) {
      return Optional.empty();
    }
    LocalDate day = funding.valueDate().orElseThrow();
    String what =
        "no statement has the funding %s of %s, so it no longer counts as cash: ask the bank, and cancel it if it will not arrive"
            .formatted(funding.reference(), day);
    return Optional.of(
        Finding.fault(
            name(ids, funding),
            key(funding),
            ItemKind.OVERDUE_PAY_IN,
            day,
            funding.amount(),
            what));
  }
}
