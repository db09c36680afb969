package io.tallystick.program.cli;

import io.tallystick.program.ledger.PaymentOutcome;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The result of a {@link PaymentCommand}.
 *
 * @param transfer id of the transfer that moves the money, or of the first one that waits
 * @param file the order for the settlement bank, or an advice if there is no state
 * @param state of an order through a nostro account
 * @param remark explains an advice, or a repeat that wrote no file
 */
public record PaymentReport(
    PaymentOutcome outcome,
    Optional<String> transfer,
    Optional<Path> file,
    Optional<String> state,
    Optional<String> remark) {

  private static final String ONLY_ADVICE =
      "no bank accepts an advice as an order, so instruct the bank yourself if you have not yet. To get orders, add the currency to the table nostros: see docs/banks/payment-orders.md";

  public static PaymentReport of(PaymentOutcome outcome) {
    return new PaymentReport(
        outcome, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  public PaymentReport withTransfer(String id) {
    return new PaymentReport(outcome, Optional.of(id), file, state, remark);
  }

  /** Returns a copy with the advice of a pay-out without a nostro account. */
  public PaymentReport withFile(Path advice) {
    return new PaymentReport(
        outcome, transfer, Optional.of(advice), state, Optional.of(ONLY_ADVICE));
  }
}
