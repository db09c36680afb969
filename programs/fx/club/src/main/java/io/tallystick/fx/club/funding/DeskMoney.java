package io.tallystick.fx.club.funding;

import io.tallystick.fx.trades.bank.FxMoney;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.PayInEntered;
import io.tallystick.program.event.PayInReported;
import io.tallystick.program.event.PayInTakenBack;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Transfers of members' balances for settlement banks, and of the desk's nostro positions. */
public final class DeskMoney extends FxMoney implements PrefundedMoney {

  private final KeptTransfers typedPayIns;
  private final RecordedFunds funds;
  private final Ids ids = new Ids();
  private final PaymentRows rows = new PaymentRows();

  public DeskMoney(Ledger ledger, BankBooks books, DeskTables tables) {
    super(ledger, books, tables);
    this.funds = new RecordedFunds(ledger);
    this.typedPayIns =
        books.kept(
            ledger,
            "typed-pay-ins-1/fx",
            Feed.ofCodes(Code.PAY_IN).where(payIn -> PayInEntered.read(payIn).isPresent()));
  }

  @Override
  public String account(String member, String currency) {
    return Accounts.balance(member, currency);
  }

  @Override
  public List<Posting> payIn(
      String member, long amount, Nostro nostro, String reference, String text) {
    Payment payment =
        new Payment(member, nostro.currency(), amount, reference, /* byHand= */ false, "the bank");
    Posting credit =
        new PayInReported(Code.PAY_IN, text)
            .posting(
                rows.inId(member, nostro.currency(), reference),
                Accounts.paidIn(member, nostro.currency(), amount));
    List<Posting> chain = new ArrayList<>(rows.in(payment, credit, List.of()));
    chain.addAll(
        funds.repaying(nostro.currency(), amount, member + '/' + nostro.name() + '/' + reference));
    return chain;
  }

  @Override
  public Id payInId(String member, String currency, String reference) {
    return rows.inId(member, currency, reference);
  }

  @Override
  public List<Posting> takeBack(
      String member, long amount, Nostro nostro, String reference, String text) {
    List<Posting> chain = new ArrayList<>();
    String currency = nostro.currency();
    chain.add(
        new PayInTakenBack(Code.PAY_OUT, text)
            .posting(
                ids.of("taken-back/" + member + '/' + currency + '/' + reference),
                Accounts.paidIn(member, currency, amount).back()));
    chain.addAll(beside(false, amount, nostro, "taken-back " + reference));
    return chain;
  }

  @Override
  public List<Posting> beside(boolean isIncoming, long amount, Nostro nostro, String reference) {
    String currency = nostro.currency();
    Movement in = Accounts.received(currency, amount);
    String key = nostro.name() + '/' + reference;
    List<Posting> chain = new ArrayList<>();
    if (isIncoming) {
      chain.add(Posting.of(ids.of("nostro/bank/" + key), Code.PAY_IN, in));
      chain.addAll(funds.repaying(currency, amount, key));
    } else {
      chain.addAll(funds.drawing(currency, amount, key));
      chain.add(Posting.of(ids.of("nostro/bank/" + key), Code.PAY_OUT, in.back()));
    }
    return chain;
  }

  /** A short limit is credited to the member's balance, but is not the member's money. */
  @Override
  public long creditLine(String member, String currency) {
    return -ledger().balance(Accounts.line(member, currency)).net();
  }

  @Override
  public List<Typed> typedPayIns(Nostro nostro, long fromNs, long toNs) {
    return typedPayIns.between(fromNs, toNs).stream()
        .filter(payIn -> payIn.movement().ledger().equals(nostro.currency()))
        .map(this::typed)
        .toList();
  }

  private Typed typed(Settled payIn) {
    String member = Accounts.memberOf(payIn.movement().credit());
    Movement movement = payIn.movement();
    Predicate<String> isItsOwn =
        reference ->
            ledger()
                .find(rows.inId(member, movement.ledger(), reference))
                .equals(Optional.of(payIn));
    return new Typed(
        Typed.PAY_IN,
        payIn.id(),
        member,
        movement.amount(),
        PayInEntered.read(payIn, isItsOwn).orElseThrow().reference(),
        payIn.timestampNs());
  }

  /** Credit lines and loss shares are negative by what they have added to members' balances. */
  @Override
  public List<String> accounts(Nostro nostro) {
    String currency = nostro.currency();
    return tables().members().keySet().stream()
        .flatMap(
            member ->
                Stream.of(
                    Accounts.balance(member, currency),
                    Accounts.line(member, currency),
                    Accounts.lossShare(member, currency)))
        .toList();
  }
}
