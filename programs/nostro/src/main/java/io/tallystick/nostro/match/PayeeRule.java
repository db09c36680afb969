package io.tallystick.nostro.match;

import io.tallystick.nostro.order.PaymentOrder;
import java.util.List;

/**
 * Tells equal debits apart by their orders. An MT900 names no payee, and a bank may give two debits
 * one reference, so the reports alone may not differ.
 */
final class PayeeRule {
  private PayeeRule() {}

  /**
   * Whether a report and a payment pay different orders or members.
   *
   * @param payOuts those whose orders the report names
   */
  static boolean differ(Report report, List<String> payOuts, BankPayment payment) {
    if (report.amount() >= 0) {
      return false;
    }
    boolean isLinked = payment.sharesReference(report);
    if (payment.place() == Place.ORDER) {
      String payOut = payment.placement().subject();
      return payOuts.isEmpty()
          ? paysOtherMember(report.payer(), List.of(payOut), isLinked)
          : !payOuts.contains(payOut);
    }
    // Two reports that name one order are one payment, even if the bank paid someone else.
    return !payOuts.isEmpty()
        && !payment.any(one -> one.references().sharesUetr(report.references()))
        && payment.any(one -> paysOtherMember(one.payer(), payOuts, isLinked));
  }

  /** A member may be another one's correspondent, so a common reference outweighs a BIC alone. */
  private static boolean paysOtherMember(Payer payee, List<String> payOuts, boolean isLinked) {
    return payee.isMember()
        && (!isLinked || payee.account() != 0)
        && payOuts.stream().allMatch(one -> PaymentOrder.isToOtherMember(one, payee.member()));
  }
}
