package io.tallystick.cards.settlement.payment;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.settlement.CollateralReturned;
import io.tallystick.cards.scheme.event.settlement.PayOutDue;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Balances;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Reserves;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.program.treasury.Treasury.Booking;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Returns of collateral. Two people approve a row of 0 that makes the pay-out due. The money moves
 * only afterwards, since no program can check an approval at the moment when it is given. Not
 * thread-safe.
 */
public final class CollateralReturns {
  private final Ledger ledger;
  private final Treasury treasury;
  private final Ids ids = new Ids();

  /** A member's collateral in one currency, and what it secures, in minor units. */
  public record Needs(long collateral, long debt, long windows, long holds, long disputes) {
    /** The collateral that can be returned, in minor units. */
    public long free() {
      return Math.max(0, collateral - debt - windows - holds - disputes);
    }

    /** The amounts as a sentence without its full stop. */
    public String text(String currency) {
      return "of %s, debts need %s, unsettled windows %s, open holds %s and open disputes %s"
          .formatted(
              Money.named(collateral, currency),
              Money.format(debt, currency),
              Money.format(windows, currency),
              Money.format(holds, currency),
              Money.format(disputes, currency));
    }
  }

  public CollateralReturns(Ledger ledger) {
    this.ledger = ledger;
    this.treasury = new Treasury(ledger);
  }

  /** Settlement funds secure nothing here, since the member can take them out too. */
  public Needs needs(String member, String currency, Instant now) {
    String issuer = CardholderAccounts.issuer(member, currency);
    // In this order, what moves on in between counts twice, rather than not at all.
    long holds =
        ledger
            .cardholderBalances(List.of(issuer))
            .getOrDefault(issuer, Balances.ZERO)
            .creditsPending();
    long disputes =
        new DisputeReads(ledger)
            .open(CaseState.day(now), one -> isParty(member, currency, one.step())).stream()
                .mapToLong(one -> one.step().record().amount())
                .sum();
    String position = Accounts.position(member, currency);
    String collateral = Accounts.collateral(member, currency);
    Map<String, Balances> balances =
        ledger.balances(
            List.of(position, collateral, Reserves.CARDS.account(collateral)), Ledger.NOW);
    PayOutGate.Dues dues = new PayOutGate(ledger).read(member).in(currency);
    // Each window counts by itself: the credit of one is paid out before the next is funded.
    long open = balances.get(position).net() - dues.windows().net();
    long windows = dues.windows().debits() + Math.max(0, -open);
    long undisputed = Math.max(0, Reserves.CARDS.asHold(balances, collateral).available());
    return new Needs(undisputed, dues.debt(), windows, holds, disputes);
  }

  private static boolean isParty(String member, String currency, DisputeStep step) {
    return step.record().currency().equals(currency)
        && (step.issuer().equals(member) || step.acquirer().equals(member));
  }

  /** Refuses a return of collateral that is still needed. */
  Needs requireFree(Payment payment, Instant now) {
    Needs needs = needs(payment.member(), payment.currency(), now);
    if (needs.free() < payment.amount()) {
      throw CardError.COLLATERAL_NEEDED.error(
          "%s can get back at most %s: %s"
              .formatted(
                  payment.member(),
                  Money.format(needs.free(), payment.currency()),
                  needs.text(payment.currency())));
    }
    return needs;
  }

  /**
   * Whether two people have approved the return of collateral under a reference.
   *
   * @throws TallystickException {@code reference_used} if they approved another amount
   */
  public boolean isApproved(Payment payment) {
    return treasury.isBooked(booking(payment, ""));
  }

  /** The first of {@code collateral-1}, {@code collateral-2} and so on that no return has. */
  public String unusedReference(String member, String currency) {
    for (int number = 1; ; number++) {
      Booking booking = booking(new Payment(member, currency, 1, "collateral-" + number), "");
      if (treasury.find(attempt -> booking.row().apply(attempt).id()).isEmpty()) {
        return "collateral-" + number;
      }
    }
  }

  /** Requests a return that is not approved yet. */
  public PaymentOutcome request(Payment payment, Instant now, String who) {
    String currency = payment.currency();
    String member = payment.member();
    String what =
        "return of %s of collateral to %s as %s"
            .formatted(payment.text(payment.amount()), member, payment.reference());
    // A repeat would state other figures, and so be taken for another request.
    if (waiting(member, currency).anyMatch(event(payment, who)::repeats)) {
      return PaymentOutcome.WAITING;
    }
    String needs = requireFree(payment, now).text(currency);
    String sales = payment.text(new DisputableSales(ledger).upTo(member, currency, now));
    Evidence evidence =
        Evidence.NONE
            .and("A " + what + ": " + needs + '.')
            .and("Sales of up to " + sales + " can still be charged back.");
    List<Posting> due = List.of(new PayOutDue(payment.asPayOut()).posting(ids));
    return FourEyes.request(ledger, booking(payment, who), evidence, row -> due);
  }

  /** Whether any return to a member waits for approval. */
  public boolean isWaiting(String member, String currency) {
    return waiting(member, currency).findAny().isPresent();
  }

  private Stream<CollateralReturned> waiting(String member, String currency) {
    return ledger.awaitingApproval().stream()
        .flatMap(row -> CollateralReturned.read(row).stream())
        .filter(one -> one.member().equals(member) && one.currency().equals(currency));
  }

  private Booking booking(Payment payment, String who) {
    return CardPayments.booking(attempt -> event(payment, who).posting(ids, attempt));
  }

  private static CollateralReturned event(Payment payment, String who) {
    return new CollateralReturned(
        payment.member(), payment.currency(), payment.amount(), payment.reference(), who);
  }
}
