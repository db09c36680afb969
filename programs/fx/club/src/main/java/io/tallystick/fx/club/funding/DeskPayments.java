package io.tallystick.fx.club.funding;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.club.defaults.PayOutRules;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.club.risk.RiskTest;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.currency.AmountBound;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Reserves;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.program.treasury.Treasury.Booking;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Pay-ins and pay-outs of the desk. A pay-out takes a turn, since it must pass the risk tests. */
public final class DeskPayments {
  private static final int CENTS_PLACES = 2;

  private static final Pattern REFERENCE =
      Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._:/ +-]{0,63}");

  private final Ledger ledger;
  private final Treasury treasury;
  private final Steps steps;
  private final PositionReader balances;
  private final PayOutRules rules;
  private final RecordedFunds funds;
  private final PaymentRows rows = new PaymentRows();

  public DeskPayments(
      Ledger ledger, History history, Steps steps, PositionReader balances, PayOutRules rules) {
    this.rules = rules;
    this.funds = new RecordedFunds(ledger);
    this.ledger = ledger;
    this.treasury = new Treasury(ledger, history::submit);
    this.steps = steps;
    this.balances = balances;
  }

  /**
   * Records a funding payment.
   *
   * @param repayment the rows that repay the member's debt from it
   */
  public PaymentResult payIn(Payment payment, List<Posting> repayment) {
    requireKnown(payment);
    check(payment);
    Posting row = rows.credit(payment);
    PaymentOutcome outcome =
        treasury.manualPayIn(
            booking(payment, row, "pay-in"),
            repayment,
            (first, repaying) -> rows.in(payment, first, repaying));
    return new PaymentResult(outcome, row.id());
  }

  private static Booking booking(Payment payment, Posting row, String what) {
    return new Booking(
        attempt -> row,
        () -> referenceUsed(payment),
        chain -> {
          RowResult cause = ChainResult.of(chain).result();
          return cause.isTakenOtherwise() ? referenceUsed(payment) : Refusals.error(what, cause);
        });
  }

  /** Whether a pay-in with this reference has been recorded. */
  public boolean isPaidIn(Payment payment) {
    return ledger.find(rows.credit(payment).id()).isPresent();
  }

  /** Whether money has left under this reference. */
  public boolean isPaidOut(Payment payment) {
    return ledger.find(rows.outId(payment)).isPresent();
  }

  /**
   * The first transfer of a pay-out; empty until its money has moved.
   *
   * @throws TallystickException {@code reference_used} if another amount was paid
   */
  public Optional<Settled> paidOut(Payment payment) {
    Posting row = rows.reservation(payment);
    return treasury.isBooked(booking(payment, row, "pay-out"))
        ? ledger.find(row.id())
        : Optional.empty();
  }

  /**
   * Pays out a long balance, provided that all risk tests pass and the nostro account covers it.
   *
   * @param order the first rows of the order by which the settlement bank pays; linked with the
   *     money
   */
  public PaymentResult payOut(Payment payment, Booker booker, List<Posting> order) {
    requireKnown(payment);
    check(payment);
    ledger.requirePayOutsAllowed();
    Booking booking = booking(payment, rows.reservation(payment), "pay-out");
    // Each attempt tests the balances as they are by then.
    boolean isPaidNow =
        steps.take(
            "pay-out",
            attempt ->
                treasury.isBooked(booking)
                    ? Optional.empty()
                    : Optional.of(step(payment, booker, order, attempt)));
    return new PaymentResult(
        isPaidNow ? PaymentOutcome.DONE : PaymentOutcome.DONE_BEFORE, rows.outId(payment));
  }

  private Steps.Step step(Payment payment, Booker booker, List<Posting> order, int attempt) {
    List<Posting> allotments = requireFunds(payment, booker, attempt);
    List<Posting> chain = new ArrayList<>(rows.out(payment, attempt));
    // After the reservation, which has to stay the first row.
    chain.addAll(
        1,
        funds.drawing(
            payment.currency(), payment.amount(), attempt + "/" + PaymentRows.key(payment)));
    chain.addAll(order);
    chain.addAll(allotments);
    return new Steps.Step(Turn.Kind.PAY_OUT, payment.bank() + " " + payment.reference(), chain);
  }

  private void requireKnown(Payment payment) {
    Admission.checkCurrency(balances.tables(), payment.currency());
    balances.tables().requireMember(payment.bank());
  }

  /** Refuses a pay-out to a bank in default, one that breaks a risk test, or one without funds. */
  public void requireFunds(Payment payment, Booker booker) {
    requireKnown(payment);
    requireFunds(payment, booker, 0);
  }

  /** Returns the rows that reserve the other banks' shares of a short currency. */
  private List<Posting> requireFunds(Payment payment, Booker booker, int attempt) {
    String currency = payment.currency();
    Positions positions = balances.available();
    rules.requirePayable(payment.bank(), positions);
    Exposure exposure = positions.of(payment.bank()).copy();
    if (exposure.balance(currency) < payment.amount()) {
      throw missing(
          payment,
          ProgramError.FUNDS_MISSING.code(),
          payment.bank()
              + " has "
              + balances.text(currency, exposure.balance(currency))
              + onHold(currency, Accounts.balance(payment.bank(), currency)));
    }
    if (booker == Booker.SERVER) {
      rules.requireFree(payment.bank(), currency, payment.amount());
    }
    exposure.add(currency, -payment.amount());
    Optional<Room> failure = exposure.report().failure();
    if (failure.isPresent()) {
      Room room = failure.get();
      // The tests across currencies count US cents, even at a desk that settles no dollars.
      String lacking =
          room.test() == RiskTest.SHORT_POSITION_LIMIT
              ? balances.text(room.currency(), room.missing())
              : room.currency() + ' ' + MinorUnits.format(room.missing(), CENTS_PLACES);
      throw missing(payment, room.test().code(), "after it " + lacking + " would be missing");
    }
    return rules.requireShare(payment.bank(), currency, payment.amount(), attempt);
  }

  /**
   * Names pending debits and disputed credits, which explain why a balance is not available. Empty
   * if there are none.
   */
  private String onHold(String currency, String account) {
    Balances balance =
        Reserves.FX.asHold(
            ledger.balances(Reserves.FX.with(List.of(account)), Ledger.NOW), account);
    return balance.debitsPending() == 0
        ? ""
        : " available; " + balances.text(currency, balance.debitsPending()) + " is on hold";
  }

  /** Refuses an amount or a reference that the desk cannot book. */
  public static void check(Payment payment) {
    AmountBound.check(payment.amount(), "amount");
    checkReference(payment.reference());
  }

  /** Fails with {@code reference_malformed}. */
  public static void checkReference(String reference) {
    if (!REFERENCE.matcher(reference).matches()) {
      throw refused(
          DeskError.REFERENCE_MALFORMED.code(),
          "reference",
          reference,
          "up to 64 letters, digits, blanks and . _ : / + -");
    }
  }

  private TallystickException missing(Payment payment, String code, String rule) {
    return refused(code, "amount", balances.text(payment.currency(), payment.amount()), rule);
  }

  private static TallystickException refused(String code, String field, String value, String rule) {
    return TallystickException.field(ErrorKind.UNPROCESSABLE, code, field, value, rule);
  }

  private static TallystickException referenceUsed(Payment payment) {
    return ProgramError.REFERENCE_USED.field(
        "reference", payment.reference(), "another payment has this reference: use a new one");
  }
}
