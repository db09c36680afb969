package io.tallystick.program.cli;

import io.tallystick.program.ledger.PaymentOutcome;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The result of a {@link PaymentCommand}.
 *
 * @param transfer id of the transfer that moves the money, or of the first one that waits
 * @param file the order for the settlement bank
 * @param state of an order through a nostro account
 * @param remark explains a repeat that wrote no file
 */
public record PaymentReport(
    PaymentOutcome outcome,
    Optional<String> transfer,
    Optional<Path> file,
    Optional<String> state,
    Optional<String> remark) {

  public static PaymentReport of(PaymentOutcome outcome) {
    return new PaymentReport(
        outcome, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  public PaymentReport withTransfer(String id) {
    return new PaymentReport(outcome, Optional.of(id), file, state, remark);
  }

  public PaymentReport withFile(Path order) {
    return new PaymentReport(outcome, transfer, Optional.of(order), state, remark);
  }
}
