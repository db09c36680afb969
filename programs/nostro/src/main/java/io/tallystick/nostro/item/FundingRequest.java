package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.event.entry.CreditRequest;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Funding;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.EvidenceStated;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Requests the approval of {@link Funding}. The approval books it, so nothing is left to repeat.
 *
 * <p>The request is announced before the account's credits are read. A credit that was loaded
 * earlier therefore refuses it, and a later one waits in suspense for {@link FundingMatches}.
 */
public final class FundingRequest {
  /** An equal credit up to this many days before the value date may be the same money. */
  private static final int EARLY_DAYS_MAX = 5;

  private static final Set<Place> CREDITED =
      Set.of(Place.HELD, Place.SUSPENSE, Place.PAID_IN, Place.ASSIGNED, Place.NETWORK, Place.SWEEP);

  private final MemberMoney money;
  private final BankLedger bank;
  private final Funding funding;

  public FundingRequest(MemberMoney money, BankTables tables, Funding funding) {
    this.money = money;
    this.bank = new BankLedger(money, funding.nostro(), tables);
    this.funding = funding;
  }

  /**
   * A repeat has no effect.
   *
   * @param isFurther whether it is meant besides an equal credit or funding
   * @throws TallystickException {@code possible_duplicate}, {@code reported_by_bank}, {@code
   *     reference_used}
   */
  public PaymentOutcome submit(boolean isFurther, String who) {
    Posting credit = funding.posting(money, who);
    Optional<Settled> booked = money.ledger().find(credit.id());
    if (booked.isPresent()) {
      requireSame(booked.get(), credit);
      return PaymentOutcome.DONE_BEFORE;
    }
    bank.announce(
        CreditRequest.ofPayIn(
            money.ownBank().orElseThrow(), funding.amount(), funding.reference()));
    Evidence evidence = evidence(isFurther);
    // A request that corrects the amount or date can wait beside this one, and only one settles.
    String step =
        "control/funding/%s/%s/%s"
            .formatted(KeyedIds.hex(credit.id()), funding.amount(), funding.valueDate());
    List<Posting> chain =
        List.of(credit, Posting.of(money.ids().of(step), credit.code(), money.approval()));
    return Approvals.outcome(
        money.ledger().submit(evidence.on(Ops.chain(chain))).join(),
        "the funding " + funding.reference());
  }

  private void requireSame(Settled booked, Posting credit) {
    if (booked.code() == Codes.BANK_SUPERSEDED) {
      throw BankLedger.reportedByBank(
          "the bank reported this amount, and its credit has replaced the funding %s. For a further transfer, use another reference"
              .formatted(funding.reference()));
    }
    if (!booked.movement().equals(credit.movement()) || !booked.data().equals(credit.data())) {
      throw ProgramError.REFERENCE_USED.error(
          "the funding %s has another amount, account or value date: use another reference"
              .formatted(funding.reference()));
    }
  }

  private Evidence evidence(boolean isFurther) {
    Evidence evidence =
        Evidence.NONE.and(
            "Funding of %s for the nostro account %s. Orders can use it from %s, before the bank reports it."
                .formatted(
                    money.text(funding.amount(), funding.nostro().currency()),
                    funding.nostro().name(),
                    funding.valueDate()));
    Optional<String> equal = Stream.concat(equalCredits(), equalFunding()).findFirst();
    if (equal.isEmpty()) {
      return evidence;
    }
    if (!isFurther) {
      throw ProgramError.POSSIBLE_DUPLICATE.error(
          "%s has the same amount. If this is another transfer, add --further"
              .formatted(equal.get()));
    }
    return evidence.and(
        "%s: %s has the same amount. The requester states that these are two payments."
            .formatted(EvidenceStated.DUPLICATE, equal.get()));
  }

  /** A credit that has confirmed the funding of an earlier day is no doubt. */
  private Stream<String> equalCredits() {
    LocalDate first = funding.valueDate().minusDays(EARLY_DAYS_MAX);
    return bank.standing().books().payments().stream()
        .filter(one -> one.amount() == funding.amount())
        .filter(
            one ->
                one.place() == Place.TYPED
                    ? !valueDate(one).isBefore(funding.valueDate())
                    : CREDITED.contains(one.place()) && !valueDate(one).isBefore(first))
        .map(one -> "the bank's credit %s of %s".formatted(bank.name(one), valueDate(one)));
  }

  private static LocalDate valueDate(BankPayment credit) {
    return Report.date(credit.first().valueDay()).orElseGet(credit::day);
  }

  private Stream<String> equalFunding() {
    Stream<String> booked =
        bank.unreportedPayIns().stream()
            .filter(one -> one.amount() == funding.amount())
            .filter(one -> one.valueDate().equals(Optional.of(funding.valueDate())))
            .map(Typed::reference);
    Stream<String> waiting =
        bank.manualPayIns(funding.amount()).stream()
            .filter(ManualPayIn::isWaiting)
            .map(ManualPayIn::reference);
    return Stream.concat(booked, waiting)
        .filter(reference -> !reference.equals(funding.reference()))
        .map(reference -> "the funding " + reference);
  }
}
