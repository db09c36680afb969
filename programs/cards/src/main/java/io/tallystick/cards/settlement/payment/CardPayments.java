package io.tallystick.cards.settlement.payment;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.clearing.refund.PayOutLimit;
import io.tallystick.cards.clearing.refund.RefundMarks;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.settlement.PayOutDue;
import io.tallystick.cards.scheme.event.settlement.PositionCorrected;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.client.Balances;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.PayInEntered;
import io.tallystick.program.event.PayOutBooked;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.program.treasury.Treasury.Booking;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/** Payments between members and their banks, and corrections between members. */
public final class CardPayments {

  private final Ledger ledger;
  private final Treasury treasury;
  private final Catalogue catalogue;
  private final Ids ids = new Ids();

  /**
   * A payment of a member.
   *
   * @param member short name
   * @param currency three letters
   * @param amount minor units, above 0
   * @param reference the bank's or the operator's own; a repeat has no effect
   */
  public record Payment(String member, String currency, long amount, String reference) {
    public static Payment of(PayOut payOut) {
      return new Payment(payOut.member(), payOut.currency(), payOut.amount(), payOut.reference());
    }

    public PayOut asPayOut() {
      return new PayOut(member, currency, amount, reference);
    }

    /** The key of an id, for one kind of transfer under this reference. */
    public String key(String kind) {
      return String.join("/", kind, member, currency, reference);
    }

    /** The member's account that it is paid to or from. */
    public String account(Use use) {
      return use == Use.COLLATERAL
          ? Accounts.collateral(member, currency)
          : Accounts.settlement(member, currency);
    }

    /** As a pay-in. */
    public Movement in(Use use) {
      return new Movement(Accounts.outside(member, currency), account(use), amount, currency);
    }

    /** Minor units in its currency, such as {@code 1,200.00 EUR}. */
    String text(long minorUnits) {
      return Money.named(minorUnits, currency);
    }
  }

  public CardPayments(Ledger ledger) {
    this(ledger, new Catalogue(ledger));
  }

  public CardPayments(Ledger ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.treasury = new Treasury(ledger);
    this.catalogue = catalogue;
  }

  /** Records a pay-in entered by an operator. Requires approval by a second person. */
  public PaymentOutcome payIn(Payment payment, Use purpose, String who) {
    return payIn(payment, purpose, who, List.of());
  }

  /**
   * The same, linked to further rows.
   *
   * @param repayment the rows that repay the member's debt from it
   */
  public PaymentOutcome payIn(Payment payment, Use purpose, String who, List<Posting> repayment) {
    PayInEntered payIn = new PayInEntered(Code.PAY_IN, payment.reference(), who);
    IntFunction<Posting> row =
        attempt -> payIn.posting(payInId(payment, attempt), payment.in(purpose));
    return treasury.manualPayIn(
        booking(row), repayment, (first, rows) -> FourEyes.typed(first, rows, ids));
  }

  private Id payInId(Payment payment, int attempt) {
    return ids.payIn(payment.member(), payment.currency(), payment.reference(), attempt);
  }

  /** The pay-in with this reference. */
  public Optional<Settled> paidIn(Payment payment) {
    return treasury.find(attempt -> payInId(payment, attempt));
  }

  /** Pays out a member's available funds, or the collateral whose return is approved. */
  public PaymentOutcome payOut(Payment payment, String who) {
    return payOut(payment, Booker.OPERATOR, who, List.of());
  }

  /**
   * The same, linked to preceding rows.
   *
   * @param order the first rows of the order by which the bank pays
   */
  public PaymentOutcome payOut(Payment payment, Booker booker, String who, List<Posting> order) {
    Booking booking = outgoing(payment, who);
    Runnable check = () -> requireFunds(payment, booker);
    List<Posting> replaced =
        isDue(payment) ? List.of() : new WithheldNets(ledger).replacedBy(payment);
    return limits().caps().ofRefunds(payment.member(), payment.currency()).isPresent()
        ? payOutInTurn(payment, booking, order, replaced, check)
        : treasury.payOut(booking, order, replaced, check);
  }

  private Booking outgoing(Payment payment, String who) {
    Movement movement = payment.in(purpose(payment)).back();
    PayOutBooked payOut = new PayOutBooked(Code.PAY_OUT, payment.reference(), who);
    return booking(attempt -> payOut.posting(payOutId(payment, attempt), movement));
  }

  /** The account from which a pay-out is made. */
  public Use purpose(Payment payOut) {
    return new CollateralReturns(ledger).isApproved(payOut) ? Use.COLLATERAL : Use.SETTLEMENT;
  }

  /** Whether exactly this amount is the automatic pay-out of a window's net. */
  public boolean isNet(PayOut payOut) {
    PayOutDue due = new PayOutDue(payOut);
    return ledger.find(due.posting(ids).id()).map(PayOutDue::of).equals(Optional.of(due))
        && purpose(Payment.of(payOut)) == Use.SETTLEMENT;
  }

  /** Whether a server makes this pay-out by itself. */
  public boolean isDue(Payment payment) {
    return ledger.find(new PayOutDue(payment.asPayOut()).posting(ids).id()).isPresent();
  }

  /** Takes the member's turn as its refunds do, so that they cannot count on the same funds. */
  private PaymentOutcome payOutInTurn(
      Payment payment,
      Booking booking,
      List<Posting> order,
      List<Posting> following,
      Runnable check) {
    NumberedTransfers turns =
        NumberedTransfers.ofAnyCode(ledger, number -> ids.refundTurn(payment.member(), number));
    // Each repeat means that another program has taken the turn.
    while (true) {
      int turn = turns.last().number() + 1;
      List<Posting> guards = new ArrayList<>(following);
      guards.add(RefundMarks.mark(ids.refundTurn(payment.member(), turn)));
      try {
        return treasury.payOut(booking, order, guards, check);
      } catch (TallystickException refused) {
        if (turns.last().number() < turn) {
          throw refused;
        }
      }
    }
  }

  private Tables limits() {
    return catalogue.latest(Set.of(TableName.MEMBERS, TableName.CAPS));
  }

  /** Whether a pay-out with this reference exists. */
  public boolean isPaidOut(Payment payment) {
    return findPaidOut(payment).isPresent();
  }

  /** Refuses a pay-out above the member's available funds, or of funds that it still needs. */
  public void requireFunds(Payment payment, Booker booker) {
    if (purpose(payment) == Use.COLLATERAL) {
      new CollateralReturns(ledger)
          .requireFree(payment, Instant.ofEpochSecond(0, ledger.newestNs()));
      return;
    }
    PayOutGate.Standing standing = new PayOutGate(ledger, catalogue).read(payment.member());
    Balances funds = standing.in(payment.currency()).funds();
    if (funds.available() < payment.amount()) {
      String hold =
          funds.debitsPending() == 0
              ? ""
              : "; another "
                  + Money.format(funds.debitsPending(), payment.currency())
                  + " is on hold";
      throw ProgramError.FUNDS_MISSING.error(
          payment.member() + " has " + payment.text(funds.available()) + " to pay out" + hold);
    }
    standing.requireFunded(payment, booker == Booker.SERVER || isDue(payment));
    PayOutLimit.read(ledger, limits(), payment.member(), payment.currency())
        .ifPresent(limit -> requireHeadroom(payment, limit.stopAt(), limit.unfunded()));
  }

  /** A pay-in that has made room for refunds stays until their window has settled. */
  private static void requireHeadroom(Payment payment, long stopAt, long unfunded) {
    if (unfunded + payment.amount() > stopAt) {
      throw CardError.MEMBER_OVER_LIMIT.error(
          "%s would owe %s more than its funds, and its stop_at is %s: pay out at most %s"
              .formatted(
                  payment.member(),
                  payment.text(unfunded + payment.amount()),
                  Money.format(stopAt, payment.currency()),
                  Money.format(Math.max(0, stopAt - unfunded), payment.currency())));
    }
  }

  /**
   * The transfer of a pay-out; empty until its money has moved.
   *
   * @throws TallystickException {@code reference_used} if another amount was paid
   */
  public Optional<Settled> paidOut(Payment payment) {
    return treasury.isBooked(outgoing(payment, "")) ? findPaidOut(payment) : Optional.empty();
  }

  private Optional<Settled> findPaidOut(Payment payment) {
    return treasury.find(attempt -> payOutId(payment, attempt));
  }

  private Id payOutId(Payment payment, int attempt) {
    return ids.of(payment.key("payout") + '/' + attempt);
  }

  /**
   * Moves a position from one member to another, such as after a dispute. Requires approval by a
   * second person.
   */
  public PaymentOutcome correct(Payment debited, String credited, String who) {
    PositionCorrected correction =
        new PositionCorrected(
            debited.member(),
            credited,
            debited.currency(),
            debited.amount(),
            debited.reference(),
            who);
    IntFunction<Posting> row = attempt -> correction.posting(ids, attempt);
    return FourEyes.request(
        ledger, booking(row), EqualCorrections.of(ledger, correction), first -> List.of());
  }

  static Booking booking(IntFunction<Posting> row) {
    return new Booking(row, CardPayments::referenceUsed, Answers::refused);
  }

  public static TallystickException referenceUsed() {
    return ProgramError.REFERENCE_USED.error(
        "another payment was booked under this reference: use a new one");
  }
}
