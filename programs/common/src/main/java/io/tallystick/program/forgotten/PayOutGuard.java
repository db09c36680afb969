package io.tallystick.program.forgotten;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.forgotten.ForgottenState.Verdict;
import io.tallystick.program.forgotten.Mark.Kind;
import io.tallystick.program.forgotten.Undecided.Reason;
import io.tallystick.program.ledger.Treasury;
import java.util.List;
import java.util.function.Predicate;

/**
 * Records the verdict on a pay-out after a recovery, and refuses those that may not be made.
 *
 * @param command lists the program's undecided pay-outs
 */
record PayOutGuard(ForgottenRecords records, String command) {
  /** The numbers of a pay-out's set-offs. */
  static final int WITHHELD_PART = 0;

  private static final int WITHDRAWN_PART = 1;

  /** See {@link ForgottenPayOuts#isPaid}. Requires a recovery. */
  boolean isPaid(PayOutTerms terms, Due due, Predicate<BankTrace> isOfAnother) {
    Verdict verdict =
        records.state().decide(terms, due, records.restore().orElseThrow(), isOfAnother);
    if (verdict instanceof Verdict.Waits waits) {
      throw hold(terms, waits.reason(), due.equals(Due.NOW));
    }
    if (verdict instanceof Verdict.Withdrawn) {
      // An early one without evidence may have been withdrawn for a debit that names nothing.
      if (!due.equals(Due.NOW)
          && (records.state().hasEvidence(terms)
              || !records.restore().orElseThrow().covers(due.dueNs()))) {
        setOff(terms, WITHDRAWN_PART);
      }
      throw TallystickException.of(
          ErrorKind.CONFLICT,
          "order_withdrawn",
          terms.key() + " was withdrawn after a recovery: a new payment needs a new reference");
    }
    if (verdict instanceof Verdict.Paid) {
      records.submit(List.of(records.row(new Mark(Kind.RECOGNISED, terms, records.epoch(), 0))));
    }
    return verdict instanceof Verdict.Paid;
  }

  void setOff(PayOutTerms terms, int number) {
    long amount = Math.min(terms.amount(), records.state().advance(terms, debit -> false));
    if (terms.paysNet() && amount > 0) {
      PayOutTerms part =
          new PayOutTerms(terms.member(), terms.currency(), terms.reference(), amount, List.of());
      records.submit(List.of(records.row(new Mark(Kind.SET_OFF, part, records.epoch(), number))));
    }
  }

  private TallystickException hold(PayOutTerms terms, Reason reason, boolean isAskedNow) {
    if (isAskedNow && reason.isDebited()) {
      return TallystickException.of(
          ErrorKind.CONFLICT,
          reason == Reason.DIFFERS ? Treasury.REFERENCE_USED : "order_returned",
          "%s was ordered before a recovery, and %s: a new payment needs a new reference"
              .formatted(terms.key(), reason.text()));
    }
    if (records.state().find(terms).flatMap(records.state()::reason).isEmpty()) {
      records.submit(List.of(records.next(Kind.HELD, terms)));
    }
    return undecided("%s waits for a person (%s)".formatted(terms.key(), reason.text()));
  }

  TallystickException undecided(String why) {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE, ForgottenPayOuts.UNDECIDED, why + ": see ./tallystick " + command);
  }
}
