package io.tallystick.program.forgotten;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.event.PayOutMarked;
import io.tallystick.program.event.PayOutMarked.Kind;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.ForgottenState.Verdict;
import io.tallystick.program.forgotten.Undecided.Reason;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A program's pay-outs that recoveries have left in doubt, and the checks before it pays. Queries
 * answer as of the last {@link #read}, which costs one request on a ledger that was never restored.
 * Thread-safe: its monitor also guards {@link #decisions} and {@link #traces}.
 */
public final class ForgottenPayOuts {

  /** The numbers of a pay-out's set-offs. */
  private static final int WITHHELD_PART = 0;

  private static final int WITHDRAWN_PART = 1;

  private final ForgottenRecords records;
  private final String command;

  /**
   * Cards, the desk or the queue.
   *
   * @param name prefix of its ids
   * @param record a movement of 0 whose debit account no other program uses
   * @param command lists its undecided pay-outs
   */
  public record Program(String name, Movement record, String command, Reader reader) {}

  /** Recognises a program's pay-outs among discarded transfers. */
  public interface Reader {
    /** The accounts of the program's records must exist once it has returned a pay-out. */
    List<PayOutTerms> payOuts(List<Settled> discarded);
  }

  public ForgottenPayOuts(Ledger ledger, Program program) {
    this.records = new ForgottenRecords(ledger, program);
    this.command = program.command();
  }

  /** Reads what is new. Returns the last recovery. */
  public synchronized Optional<Restore> read() {
    return records.read();
  }

  /** Like {@link #read}, and stores the recovery's discarded pay-outs if the node lists them. */
  public synchronized Optional<Restore> update() {
    return records.update();
  }

  public synchronized boolean wasRestored() {
    return records.restore().isPresent();
  }

  /** Whether {@link #update} has nothing more to ask the node for. */
  public synchronized boolean hasList() {
    return records.hasList();
  }

  /** Stores pay-outs that only their order files show. */
  public synchronized void discard(List<PayOutTerms> payOuts) {
    records.store(records.epoch(), payOuts);
  }

  /**
   * Checks a pay-out that the ledger has not booked.
   *
   * @param terms asked for only after a recovery
   * @return whether the bank has paid it, so that nothing is left to do
   * @throws TallystickException {@code pay_out_undecided}, {@code order_withdrawn}; for one that is
   *     asked for now also {@code reference_used}, {@code order_returned}
   */
  public boolean isPaid(Supplier<PayOutTerms> terms, Supplier<Due> due) {
    return isPaid(terms, due, debit -> false);
  }

  /**
   * Checks a pay-out of a program whose operators assign debits.
   *
   * @param isOfAnother whether a debit that shows only an order's name is not this member's
   */
  public synchronized boolean isPaid(
      Supplier<PayOutTerms> terms, Supplier<Due> due, Predicate<BankTrace> isOfAnother) {
    return update().isPresent() && enforce(terms.get(), due.get(), isOfAnother);
  }

  /** Counts the part of a window's net that is not paid out against forgotten pay-outs. */
  public synchronized void withheld(PayOutTerms part) {
    if (update().isPresent()) {
      setOff(part, WITHHELD_PART);
    }
  }

  /** Minor units of the member's balance that other, undecided pay-outs may have spent. */
  public synchronized long reservedBeside(PayOutTerms terms) {
    return records.state().reservedBeside(terms);
  }

  /**
   * Refuses a pay-out of money that the bank may have paid under another reference.
   *
   * @param requireFunds throws unless the member can pay out this many minor units
   */
  public void requireUnreserved(PayOutTerms terms, LongConsumer requireFunds) {
    long reserved = reservedBeside(terms);
    if (reserved == 0) {
      return;
    }
    requireFunds.accept(terms.amount());
    try {
      requireFunds.accept(Math.addExact(terms.amount(), reserved));
    } catch (TallystickException e) {
      throw e.kind() == ErrorKind.UNPROCESSABLE
          ? undecidedError("the bank may already have paid " + terms.member() + " this money")
          : e;
    }
  }

  /** Whether the pay-out will never be booked under its reference. */
  public synchronized boolean isEnded(PayOutTerms terms) {
    return records.state().isEnded(terms);
  }

  /** Whether a recovery has ever made the pay-out wait for a person. */
  public synchronized boolean wasInDoubt(PayOutTerms terms) {
    return records.state().find(terms).isPresent();
  }

  /** The pay-outs that wait for a person. */
  public synchronized List<Undecided> undecided() {
    return records.state().undecided();
  }

  /** Finds undecided pay-outs by name, and builds the rows that end their wait. */
  public OperatorDecisions decisions() {
    return new OperatorDecisions(this, records);
  }

  /** Relates the entries of bank statements to these pay-outs. */
  public BankTraces traces() {
    return new BankTraces(this, records);
  }

  /** Records the verdict on a pay-out after a recovery, and refuses one that may not be made. */
  private boolean enforce(PayOutTerms terms, Due due, Predicate<BankTrace> isOfAnother) {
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
      throw ProgramError.ORDER_WITHDRAWN.error(
          terms.key() + " was withdrawn after a recovery: a new payment needs a new reference");
    }
    if (verdict instanceof Verdict.Paid) {
      records.submit(
          List.of(records.row(new PayOutMarked(Kind.RECOGNISED, terms, records.epoch(), 0))));
    }
    return verdict instanceof Verdict.Paid;
  }

  private void setOff(PayOutTerms terms, int number) {
    long amount = Math.min(terms.amount(), records.state().advance(terms, debit -> false));
    if (terms.paysNet() && amount > 0) {
      PayOutTerms part =
          new PayOutTerms(terms.member(), terms.currency(), terms.reference(), amount, List.of());
      records.submit(
          List.of(records.row(new PayOutMarked(Kind.SET_OFF, part, records.epoch(), number))));
    }
  }

  private TallystickException hold(PayOutTerms terms, Reason reason, boolean isAskedNow) {
    if (isAskedNow && reason.isDebited()) {
      return (reason == Reason.DIFFERS ? ProgramError.REFERENCE_USED : ProgramError.ORDER_RETURNED)
          .error(
              "%s was ordered before a recovery, and %s: a new payment needs a new reference"
                  .formatted(terms.key(), reason.text()));
    }
    if (records.state().find(terms).flatMap(records.state()::reason).isEmpty()) {
      records.submit(List.of(records.next(Kind.HELD, terms)));
    }
    return undecidedError("%s waits for a person (%s)".formatted(terms.key(), reason.text()));
  }

  private TallystickException undecidedError(String why) {
    return ProgramError.PAY_OUT_UNDECIDED.error(why + ": see ./tallystick " + command);
  }
}
