package io.tallystick.program.forgotten;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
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
  /** Code of a pay-out that waits for a person. */
  public static final String UNDECIDED = "pay_out_undecided";

  private final ForgottenRecords records;
  private final PayOutGuard guard;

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
    this.guard = new PayOutGuard(records, program.command());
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
   * @throws TallystickException {@value #UNDECIDED}, {@code order_withdrawn}; for one that is asked
   *     for now also {@code reference_used}, {@code order_returned}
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
    return update().isPresent() && guard.isPaid(terms.get(), due.get(), isOfAnother);
  }

  /** Counts the part of a window's net that is not paid out against forgotten pay-outs. */
  public synchronized void withheld(PayOutTerms part) {
    if (update().isPresent()) {
      guard.setOff(part, PayOutGuard.WITHHELD_PART);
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
          ? guard.undecided("the bank may already have paid " + terms.member() + " this money")
          : e;
    }
  }

  /** Whether the pay-out will never be booked under its reference. */
  public synchronized boolean isEnded(PayOutTerms terms) {
    return records.state().isEnded(terms);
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
}
