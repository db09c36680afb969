package io.tallystick.program.forgotten;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.event.PayOutMarked.Kind;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Optional;

/**
 * Operators' decisions on undecided pay-outs, as of the last {@link ForgottenPayOuts#read}. The
 * caller submits the rows. Thread-safe.
 */
public final class OperatorDecisions {
  private final ForgottenPayOuts payOuts;
  private final ForgottenRecords records;

  /** How a person has ended a pay-out's wait. */
  public enum Ending {
    RELEASED,
    WITHDRAWN,
    PAID
  }

  OperatorDecisions(ForgottenPayOuts payOuts, ForgottenRecords records) {
    this.payOuts = payOuts;
    this.records = records;
  }

  /**
   * The undecided pay-out that an operator means.
   *
   * @throws TallystickException {@code order_ambiguous}
   */
  public Optional<Undecided> called(String text) {
    List<Undecided> found =
        payOuts.undecided().stream().filter(one -> one.terms().isCalled(text)).toList();
    if (found.size() > 1) {
      List<String> keys = found.stream().map(one -> one.terms().key()).toList();
      throw ProgramError.ORDER_AMBIGUOUS.error(
          "several pay-outs have the reference "
              + text
              + ": name one of "
              + String.join(", ", keys));
    }
    return found.stream().findFirst();
  }

  /** The key of a pay-out with this name and ending, so that a decision can be repeated. */
  public Optional<String> ended(String text, Ending ending) {
    synchronized (payOuts) {
      return records.state().cases().stream()
          .filter(one -> one.terms().isCalled(text))
          .filter(
              one ->
                  switch (ending) {
                    case RELEASED -> one.kind() == Kind.RELEASED;
                    case WITHDRAWN -> one.kind() == Kind.WITHDRAWN;
                    case PAID -> !records.state().debits(one.terms()).isEmpty();
                  })
          .map(one -> one.terms().key())
          .findFirst();
    }
  }

  /** The row by which operators let a pay-out be made. */
  public Posting release(Undecided payOut) {
    synchronized (payOuts) {
      requireNotDebited(payOut);
      return records.next(Kind.RELEASED, payOut.terms());
    }
  }

  /** The row by which operators end a pay-out without moving money. */
  public Posting withdrawal(Undecided payOut) {
    synchronized (payOuts) {
      return records.next(Kind.WITHDRAWN, payOut.terms());
    }
  }

  /** The row by which operators state that the bank has paid; to be linked with the money. */
  public Posting confirmation(Undecided payOut) {
    synchronized (payOuts) {
      requireNotDebited(payOut);
      PayOutTerms terms = payOut.terms();
      String key = "confirmed/" + terms.key();
      return payOuts
          .traces()
          .row(
              key,
              new BankTrace(
                  key, "", terms.currency(), -terms.amount(), terms.key(), List.of(), List.of()));
    }
  }

  private static void requireNotDebited(Undecided payOut) {
    if (payOut.reason().isDebited()) {
      throw ProgramError.REFERENCE_USED.error(
          "%s: %s. Withdraw it, and pay what is still due under a new reference"
              .formatted(payOut.terms().key(), payOut.reason().text()));
    }
  }
}
