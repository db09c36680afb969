package io.tallystick.cards.settlement.bank;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Attempts;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.event.PayInEntered;
import io.tallystick.program.event.PayInReported;
import io.tallystick.program.event.PayInTakenBack;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import io.tallystick.protocol.Id;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Transfers of members' settlement funds and collateral for settlement banks. */
final class CardMoney implements PrefundedMoney {

  private final Ledger ledger;
  private final BankBooks books;
  private final KeptTransfers typedPayIns;
  private final KeptTransfers draws;
  private final Collection<Member> members;
  private final Ids ids = new Ids();

  CardMoney(Ledger ledger, BankBooks books, Collection<Member> members) {
    this.ledger = ledger;
    this.books = books;
    this.typedPayIns =
        books.kept(
            ledger,
            "typed-pay-ins-1/cards",
            Feed.ofCodes(Code.PAY_IN).where(payIn -> PayInEntered.read(payIn).isPresent()));
    this.draws =
        books.kept(
            ledger,
            "draws-2/cards",
            Feed.ofCodes(Code.COLLATERAL_DRAWN, Codes.BANK_DEBT).where(one -> drawn(one) != 0));
    this.members = members;
  }

  @Override
  public BankBooks books() {
    return books;
  }

  @Override
  public Ledger ledger() {
    return ledger;
  }

  @Override
  public String program() {
    return "cards";
  }

  @Override
  public Collection<String> currencies(String member) {
    return members.stream()
        .filter(one -> one.code().equals(member))
        .flatMap(one -> one.currencies().stream())
        .toList();
  }

  @Override
  public String account(String member, String currency) {
    return Accounts.settlement(member, currency);
  }

  @Override
  public String account(String member, Nostro nostro) {
    return nostro.use() == Use.COLLATERAL
        ? Accounts.collateral(member, nostro.currency())
        : Accounts.settlement(member, nostro.currency());
  }

  @Override
  public Use use(PayOut payOut) {
    return new CardPayments(ledger).purpose(Payment.of(payOut));
  }

  @Override
  public List<Posting> payIn(
      String member, long amount, Nostro nostro, String reference, String text) {
    return List.of(
        new PayInReported(Code.PAY_IN, text)
            .posting(
                ids.payIn(member, nostro.currency(), reference, 0),
                new Payment(member, nostro.currency(), amount, reference).in(nostro.use())));
  }

  @Override
  public Id payInId(String member, String currency, String reference) {
    IntFunction<Id> id = attempt -> ids.payIn(member, currency, reference, attempt);
    return id.apply(Attempts.firstUsable(attempt -> ledger.isRefused(id.apply(attempt))));
  }

  @Override
  public List<Posting> takeBack(
      String member, long amount, Nostro nostro, String reference, String text) {
    Payment payment = new Payment(member, nostro.currency(), amount, reference);
    return List.of(
        new PayInTakenBack(Code.PAY_OUT, text)
            .posting(ids.of(payment.key("taken-back")), payment.in(nostro.use()).back()));
  }

  @Override
  public List<Posting> beside(boolean isIncoming, long amount, Nostro nostro, String reference) {
    return List.of();
  }

  @Override
  public Movement approval() {
    return Ops.approval(Accounts.MARKED);
  }

  @Override
  public List<Typed> typedPayIns(Nostro nostro, long fromNs, long toNs) {
    return typedPayIns.between(fromNs, toNs).stream()
        .filter(payIn -> isInto(payIn, nostro))
        .map(this::typed)
        .toList();
  }

  private boolean isInto(Settled payIn, Nostro nostro) {
    String credited = payIn.movement().credit();
    return payIn.movement().ledger().equals(nostro.currency())
        && credited.equals(account(Accounts.memberOf(credited), nostro));
  }

  private Typed typed(Settled payIn) {
    String member = Accounts.memberOf(payIn.movement().credit());
    Movement movement = payIn.movement();
    Predicate<String> isItsOwn =
        reference ->
            new CardPayments(ledger)
                .paidIn(new Payment(member, movement.ledger(), movement.amount(), reference))
                .equals(Optional.of(payIn));
    return new Typed(
        Typed.PAY_IN,
        payIn.id(),
        member,
        movement.amount(),
        PayInEntered.read(payIn, isItsOwn).orElseThrow().reference(),
        payIn.timestampNs());
  }

  @Override
  public List<Typed> draws(Nostro nostro, long fromNs, long toNs) {
    int sign = nostro.use() == Use.COLLATERAL ? -1 : 1;
    return draws.between(fromNs, toNs).stream()
        .filter(draw -> draw.movement().ledger().equals(nostro.currency()))
        .map(
            draw ->
                new Typed(
                    Typed.DRAW,
                    draw.id(),
                    Accounts.memberOf(draw.movement().debit()),
                    sign * drawn(draw),
                    "draw-" + draw.data().data64(),
                    draw.timestampNs()))
        .toList();
  }

  /**
   * The minor units that leave a member's collateral. The settlement account bears all debts, so
   * collateral that repays one is drawn, and collateral that a new debt replaces is drawn back.
   */
  private static long drawn(Settled row) {
    if (row.code() == Codes.BANK_DEBT && !Debts.followsCash(row)) {
      return 0;
    }
    Movement movement = row.movement();
    if (AccountKind.COLLATERAL.includes(movement.debit())) {
      return movement.amount();
    }
    return AccountKind.COLLATERAL.includes(movement.credit()) ? -movement.amount() : 0;
  }

  @Override
  public List<String> accounts(Nostro nostro) {
    return members.stream()
        .filter(member -> member.currencies().contains(nostro.currency()))
        .map(Member::code)
        // The network's claims offset the debts that it has covered with its own money.
        .flatMap(
            member ->
                nostro.use() == Use.COLLATERAL
                    ? Stream.of(account(member, nostro))
                    : Stream.of(
                        account(member, nostro), Accounts.covered(member, nostro.currency())))
        .toList();
  }
}
