package io.tallystick.nostro.match;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the entries of an intraday report that may be booked under another reference of the bank.
 * Some banks give an entry a new reference in each report, so equal entries are two payments only
 * if one report lists both, or if their UETRs differ.
 */
final class ChangedReferences {
  private final PaymentIndex byDay;
  private final Set<BankPayment> listed;
  private final Set<BankPayment> paired = new HashSet<>();

  /**
   * @param listed a view of the payments that entries of the current report are known to be
   */
  ChangedReferences(PaymentIndex byDay, Set<BankPayment> listed) {
    this.byDay = byDay;
    this.listed = listed;
  }

  void beginReport() {
    paired.clear();
  }

  /** Pairs an entry with an equal booked payment that the report lacks, if one is left. */
  boolean pair(Report entry) {
    if (!hasReference(entry)) {
      return false;
    }
    Optional<BankPayment> missing =
        byDay.first(
            entry,
            one ->
                !listed.contains(one)
                    && !paired.contains(one)
                    && one.place().isBooked()
                    && isEqual(one, entry));
    missing.ifPresent(paired::add);
    return missing.isPresent();
  }

  boolean hasListedEqual(Report entry) {
    return hasReference(entry)
        && byDay.first(entry, one -> listed.contains(one) && isEqual(one, entry)).isPresent();
  }

  private static boolean hasReference(Report entry) {
    return entry.source().isIntraday() && entry.references().bank() != 0;
  }

  private static boolean isEqual(BankPayment payment, Report entry) {
    return payment.any(known -> isAlike(known, entry)) && payment.resembles(entry);
  }

  /** A held debit overstates the cash, so a debit must also repeat a reference of the payer. */
  private static boolean isAlike(Report known, Report entry) {
    return known.source() == entry.source()
        && known.day() == entry.day()
        && known.isReversal() == entry.isReversal()
        && known.payer().identity() == entry.payer().identity()
        && (entry.amount() > 0
            || entry.isReversal()
            || known.references().sharesPayerReference(entry.references()));
  }
}
