package io.tallystick.program.treasury;

import io.tallystick.base.TallystickException;
import io.tallystick.client.Attempts;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Books pay-ins and pay-outs at most once per reference, for all programs. A program supplies the
 * rows, its check of funds and the wording of its errors.
 *
 * <p>A repeat is recognised by the booked transfer before anything is checked or submitted. It
 * therefore succeeds for any operator, and even if the funds have been spent since.
 */
public final class Treasury {

  private final Ledger ledger;
  private final ChainAttempts attempts;
  private final Function<List<Posting>, List<RowResult>> submit;

  /**
   * One payment in a program's own ids, codes and notes. These never change between releases, or a
   * repeated pay-out would pay again.
   *
   * @param row by attempt from 0, the transfer whose id follows from the reference. If it moves no
   *     money itself, its {@code user_data_128} is a digest of the payment
   * @param referenceUsed the error if a different payment has the reference
   * @param refused the error for the results of a chain that the ledger refused
   */
  public record Booking(
      IntFunction<Posting> row,
      Supplier<TallystickException> referenceUsed,
      Function<List<RowResult>, TallystickException> refused) {

    /** Whether a refusal leaves further ids to try. */
    private boolean hasAttempts() {
      return !row.apply(0).id().equals(row.apply(1).id());
    }
  }

  /** Builds the chain of a pay-in. */
  public interface PayInChain {
    /** Returns linked rows that begin with {@code row}. May be called several times. */
    List<Posting> of(Posting row, List<Posting> repayment);
  }

  public Treasury(Ledger ledger) {
    this(ledger, rows -> ledger.submit(rows).join());
  }

  /**
   * For a program that must see the results of its own rows.
   *
   * @param submit sends the chains of pay-ins whose ids have no attempt number
   */
  public Treasury(Ledger ledger, Function<List<Posting>, List<RowResult>> submit) {
    this.ledger = ledger;
    this.attempts = new ChainAttempts(ledger);
    this.submit = submit;
  }

  /**
   * Books money that an operator says has arrived. Another reference makes another payment, so the
   * approver is warned of equal ones that wait, or were booked in the last days.
   *
   * @param linked further rows, such as those that repay the member's debt from it
   */
  public PaymentOutcome manualPayIn(Booking booking, List<Posting> linked, PayInChain chain) {
    return payIn(
        booking, linked, (row, rows) -> EqualPayIns.of(ledger, row).on(chain.of(row, rows)));
  }

  /**
   * Books a payment that may wait for approval.
   *
   * @param repayment the rows that repay the member's debt from it
   */
  public PaymentOutcome payIn(Booking booking, List<Posting> repayment, PayInChain chain) {
    if (isBooked(booking)) {
      return PaymentOutcome.DONE_BEFORE;
    }
    List<RowResult> results = request(booking, row -> chain.of(row, repayment));
    if (results.get(0).isTakenOtherwise()) {
      // A request of an earlier release may still wait, without the reference's length.
      results = request(booking, row -> chain.of(row.with(UserData.NONE), List.of()));
    }
    return outcome(booking, results);
  }

  private List<RowResult> request(Booking booking, Function<Posting, List<Posting>> chain) {
    return booking.hasAttempts()
        ? attempts.request(attempt -> chain.apply(booking.row().apply(attempt)))
        : submit.apply(chain.apply(booking.row().apply(0)));
  }

  /**
   * Books a payment that takes effect at once. Its ids must have an attempt number.
   *
   * @param order rows to link before it: the first of the order by which the bank pays
   * @param requireFunds throws if the member cannot pay. The ledger's own limit is not enough,
   *     since it counts foreign money, and its refusal uses up an id
   */
  public PaymentOutcome payOut(Booking booking, List<Posting> order, Runnable requireFunds) {
    return payOut(booking, order, List.of(), requireFunds);
  }

  /**
   * The same with further rows.
   *
   * @param guards rows to link after it, which fail if the check of funds is outdated
   */
  public PaymentOutcome payOut(
      Booking booking, List<Posting> order, List<Posting> guards, Runnable requireFunds) {
    ledger.requirePayOutsAllowed();
    if (isBooked(booking)) {
      return PaymentOutcome.DONE_BEFORE;
    }
    requireFunds.run();
    List<RowResult> results =
        attempts.send(
            attempt -> {
              List<Posting> rows = new ArrayList<>(order);
              rows.add(booking.row().apply(attempt));
              rows.addAll(guards);
              return Ops.chain(rows);
            });
    if (results.get(order.size()).is(TransferResult.EXCEEDS_CREDITS)) {
      // Funds were debited after the check, which now reports what is left.
      requireFunds.run();
    }
    return outcome(booking, results);
  }

  /** Whether the payment has been booked. Throws if a different one has its reference. */
  public boolean isBooked(Booking booking) {
    Optional<Settled> booked = find(attempt -> booking.row().apply(attempt).id());
    if (booked.isPresent() && !isSame(booked.get(), booking.row().apply(0))) {
      throw booking.referenceUsed().get();
    }
    return booked.isPresent();
  }

  private static boolean isSame(Settled booked, Posting row) {
    Id digest = row.data().data128();
    return digest.equals(Id.ZERO)
        ? booked.movement().equals(row.movement())
        : booked.data().data128().equals(digest);
  }

  /**
   * The settled transfer, after skipping the ids that refusals have used up.
   *
   * @param ids by attempt from 0; always the same one if there is no attempt number
   */
  public Optional<Settled> find(IntFunction<Id> ids) {
    Lookup last =
        Attempts.first(
            attempt -> {
              Id id = ids.apply(attempt);
              return Optional.of(ledger.findAll(List.of(id)).get(0))
                  .filter(found -> !found.isRefused() || id.equals(ids.apply(attempt + 1)));
            });
    return last.transfer();
  }

  private static PaymentOutcome outcome(Booking booking, List<RowResult> chain) {
    RowResult first = chain.get(0);
    if (first.isTakenOtherwise()) {
      throw booking.referenceUsed().get();
    }
    return PaymentOutcome.of(first).orElseThrow(() -> booking.refused().apply(chain));
  }
}
