package io.tallystick.nostro.match;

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

  /** Whether a payment is booked to an order, and this line names only other orders. */
  boolean namesOtherOrder(BankPayment payment) {
    return payment.place() == Place.ORDER
        && !payOuts.isEmpty()
        && !payOuts.contains(payment.placement().subject());
  }
}
