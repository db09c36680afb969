package io.tallystick.cards.flow;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.window.FourEyes;
import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.cli.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.ReferenceNote;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Payments between members and their banks, and corrections between members. */
public final class Treasury {
  private static final String EXCEEDS_CREDITS = "exceeds_credits";

  private final Ledger ledger;
  private final ChainAttempts attempts;
  private final Ids ids = new Ids();

  /** Purpose of a pay-in. */
  public enum Purpose {
    SETTLEMENT,
    COLLATERAL
  }

  /**
   * A payment of a member.
   *
   * @param member short name
   * @param currency three letters
   * @param amount minor units, above 0
   * @param reference the bank's or the operator's own; a repeat has no effect
   */
  public record Payment(String member, String currency, long amount, String reference) {}

  public Treasury(Ledger ledger) {
    this.ledger = ledger;
    this.attempts = new ChainAttempts(ledger);
  }

  /** Records a pay-in entered by an operator. Requires approval by a second person. */
  public PaymentOutcome payIn(Payment payment, Purpose purpose, String who) {
    return payIn(payment, purpose, who, List.of());
  }

  /**
   * The same, linked to further rows.
   *
   * @param repayment the rows that repay the member's debt from it
   */
  public PaymentOutcome payIn(
      Payment payment, Purpose purpose, String who, List<Posting> repayment) {
    Movement movement =
        new Movement(
            Accounts.outside(payment.member(), payment.currency()),
            purpose == Purpose.SETTLEMENT
                ? Accounts.settlement(payment.member(), payment.currency())
                : Accounts.collateral(payment.member(), payment.currency()),
            payment.amount(),
            payment.currency());
    Optional<Settled> before = paidIn(payment);
    if (before.isPresent()) {
      if (!before.get().movement().equals(movement)) {
        throw referenceUsed();
      }
      return PaymentOutcome.DONE_BEFORE;
    }
    IntFunction<Posting> row =
        attempt ->
            ReferenceNote.on(
                Posting.of(payInId(payment, attempt), Code.PAY_IN, movement),
                "pay-in",
                payment.reference(),
                who);
    List<RowResult> results =
        attempts.request(attempt -> FourEyes.typed(row.apply(attempt), repayment, ids));
    if (results.get(0).isTakenOtherwise()) {
      // A request of an earlier release may still wait, without the reference's length.
      return typed(attempt -> row.apply(attempt).with(UserData.NONE));
    }
    return outcome(results);
  }

  private Id payInId(Payment payment, int attempt) {
    return ids.payIn(payment.member(), payment.currency(), payment.reference(), attempt);
  }

  /** The pay-in with this reference. */
  public Optional<Settled> paidIn(Payment payment) {
    return findFirst(attempt -> payInId(payment, attempt));
  }

  /** Pays out available funds of a member's settlement account. */
  public PaymentOutcome payOut(Payment payment, String who) {
    return payOut(payment, who, List.of());
  }

  /**
   * The same, linked to preceding rows.
   *
   * @param order the first rows of the order by which the bank pays
   */
  public PaymentOutcome payOut(Payment payment, String who, List<Posting> order) {
    Movement movement =
        new Movement(
            Accounts.settlement(payment.member(), payment.currency()),
            Accounts.outside(payment.member(), payment.currency()),
            payment.amount(),
            payment.currency());
    Optional<Settled> before = findPaidOut(payment);
    if (before.isPresent()) {
      if (!before.get().movement().equals(movement)) {
        throw referenceUsed();
      }
      return PaymentOutcome.DONE_BEFORE;
    }
    // Checked first, since a refusal by the ledger would use up an id.
    requireFunds(payment);
    String key = payOutKey(payment);
    String note = "pay-out " + payment.reference() + " by " + who;
    List<RowResult> results =
        attempts.send(
            attempt -> {
              List<Posting> rows = new ArrayList<>(order);
              rows.add(Posting.of(ids.of(key + attempt), Code.PAY_OUT, movement).with(note));
              return Ops.chain(rows);
            });
    if (results.get(order.size()).result().equals(EXCEEDS_CREDITS)) {
      requireFunds(payment);
    }
    return outcome(results);
  }

  /** Whether a pay-out with this reference exists. */
  public boolean isPaidOut(Payment payment) {
    return findPaidOut(payment).isPresent();
  }

  /** Refuses a pay-out above the member's available funds. */
  public void requireFunds(Payment payment) {
    String account = Accounts.settlement(payment.member(), payment.currency());
    Balances balance = ledger.balances(List.of(account), Ledger.NOW).get(account);
    if (balance.available() >= payment.amount()) {
      return;
    }
    String currency = payment.currency();
    String hold =
        balance.debitsPending() == 0
            ? ""
            : "; another " + Money.format(balance.debitsPending(), currency) + " is on hold";
    throw TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        "funds_missing",
        payment.member()
            + " has "
            + Money.format(balance.available(), currency)
            + ' '
            + currency
            + " to pay out"
            + hold);
  }

  /** The transfer of a completed pay-out. */
  public Settled paidOut(Payment payment) {
    return findPaidOut(payment)
        .orElseThrow(
            () ->
                TallystickException.of(
                    ErrorKind.NOT_FOUND, "pay_out_not_found", "no pay-out has this reference"));
  }

  private Optional<Settled> findPaidOut(Payment payment) {
    String key = payOutKey(payment);
    return findFirst(attempt -> ids.of(key + attempt));
  }

  /** The settled transfer, after skipping ids used up by refusals. */
  private Optional<Settled> findFirst(IntFunction<Id> ids) {
    for (int attempt = 0; ; attempt++) {
      Id id = ids.apply(attempt);
      Optional<Settled> paid = ledger.find(id);
      if (paid.isPresent() || !ledger.isRefused(id)) {
        return paid;
      }
    }
  }

  private static String payOutKey(Payment payment) {
    return "payout/"
        + payment.member()
        + '/'
        + payment.currency()
        + '/'
        + payment.reference()
        + '/';
  }

  /**
   * Moves a position from one member to another, such as after a dispute. Requires approval by a
   * second person.
   */
  public PaymentOutcome correct(Payment debited, String credited, String who) {
    Movement movement =
        new Movement(
            Accounts.position(debited.member(), debited.currency()),
            Accounts.position(credited, debited.currency()),
            debited.amount(),
            debited.currency());
    String note = "correction " + debited.reference() + " by " + who;
    return typed(
        attempt ->
            Posting.of(ids.of("correct/" + debited.reference(), attempt), Code.CORRECTION, movement)
                .with(note));
  }

  private PaymentOutcome typed(IntFunction<Posting> posting) {
    return outcome(
        attempts.request(attempt -> FourEyes.typed(posting.apply(attempt), List.of(), ids)));
  }

  private static PaymentOutcome outcome(List<RowResult> chain) {
    RowResult result = chain.get(0);
    if (result.isWaiting()) {
      return PaymentOutcome.WAITING;
    }
    if (result.isTakenOtherwise()) {
      throw referenceUsed();
    }
    if (!result.isSettled()) {
      throw Answers.refused(chain);
    }
    return result.result().equals(RowResult.CREATED)
        ? PaymentOutcome.DONE
        : PaymentOutcome.DONE_BEFORE;
  }

  private static TallystickException referenceUsed() {
    return TallystickException.of(
        ErrorKind.CONFLICT,
        "reference_used",
        "another payment was booked under this reference: use a new one");
  }
}
