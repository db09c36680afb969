package io.tallystick.nostro.match;

import io.tallystick.nostro.order.PaymentOrder;
import java.util.List;
import java.util.stream.Stream;

/**
 * A booked entry of a statement that is being loaded.
 *
 * @param details the payments of a batch; empty for a single payment
 * @param payOuts those whose orders a debit names; empty for a credit
 */
public record StatementLine(Report report, List<Report> details, List<String> payOuts) {
  Stream<Report> payments() {
    return details.isEmpty() ? Stream.of(report) : details.stream();
  }

  /** Whether a payment is booked to an order, and this line pays another order or member. */
  boolean contradictsOrderOf(BankPayment payment) {
    if (payment.place() != Place.ORDER || report.amount() >= 0) {
      return false;
    }
    String payOut = payment.placement().subject();
    if (!payOuts.isEmpty()) {
      return !payOuts.contains(payOut);
    }
    // A member may be another one's correspondent, so a common reference outweighs the payee.
    return report.payer().isMember()
        && PaymentOrder.isToOtherMember(payOut, report.payer().member())
        && !payment.sharesReference(report);
  }
}
