package io.tallystick.nostro;

import io.tallystick.client.UserData;
import io.tallystick.nostro.match.Payers;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A program with one account per member, whose manually entered pay-ins have their own code. */
final class PlainMoney implements PrefundedMoney {
  static final int PAY_IN = 722;
  private static final int PAY_OUT = 723;
  private static final int TYPED = 1;

  Optional<Payers> ownPayers = Optional.empty();
  private final Ledger ledger;
  private final BankBooks books = new BankBooks();
  private final List<String> members;
  private final String currency;
  private final KeyedIds ids = new KeyedIds("cards:");

  PlainMoney(Ledger ledger, List<String> members, String currency) {
    this.ledger = ledger;
    this.members = members;
    this.currency = currency;
    List<AccountDraft> drafts = new ArrayList<>();
    drafts.add(new AccountDraft("marked", Ops.LEDGER, 700, Set.of()));
    drafts.add(SharedAccounts.control());
    for (String member : members) {
      drafts.add(
          new AccountDraft(
              settlement(member, currency),
              currency,
              AccountKind.SETTLEMENT.code(),
              Set.of("debits_must_not_exceed_credits")));
      drafts.add(SharedAccounts.outside(member, currency));
    }
    ledger.open(drafts);
  }

  static String settlement(String member, String currency) {
    return "set:" + member + ':' + currency;
  }

  /** The same program in another process, with its own connection. */
  PlainMoney on(Ledger other) {
    return new PlainMoney(other, members, currency);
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
  public List<String> currencies(String member) {
    return members.contains(member) ? List.of(currency) : List.of();
  }

  @Override
  public String account(String member, String code) {
    return settlement(member, code);
  }

  @Override
  public Nostro.Use use(PayOut payOut) {
    return Nostro.Use.SETTLEMENT;
  }

  @Override
  public List<Posting> payIn(
      String member, long amount, Nostro nostro, String reference, String text) {
    return List.of(in(member, amount, nostro.currency(), reference).with("bank: " + text));
  }

  @Override
  public Id payInId(String member, String code, String reference) {
    return in(member, 0, code, reference).id();
  }

  /** A manual pay-in that waits for approval, with the rows that its announcement returned. */
  List<Posting> request(String member, long amount, String reference, List<Posting> linked) {
    List<Posting> rows = new ArrayList<>(List.of(typed(member, amount, currency, reference)));
    rows.addAll(linked);
    rows.add(Posting.of(ids.of("control/" + member + '/' + reference), PAY_IN, approval()));
    return Ops.chain(rows);
  }

  private Posting typed(String member, long amount, String code, String reference) {
    return in(member, amount, code, reference)
        .with(new UserData(Id.ZERO, TYPED, 0))
        .with("pay-in " + reference + " by anna");
  }

  private Posting in(String member, long amount, String currency, String reference) {
    return Posting.of(
        ids.of("in/" + member + '/' + reference),
        PAY_IN,
        new Movement(
            SharedAccounts.outside(member, currency).name(),
            account(member, currency),
            amount,
            currency));
  }

  /** A pay-in entered by an operator. */
  void type(String member, long amount, String currency, String reference) {
    ledger.submit(List.of(typed(member, amount, currency, reference))).join();
  }

  /** The transfers of a pay-out. */
  List<Posting> payOut(String member, long amount, String currency, String reference) {
    return List.of(
        Posting.of(
                ids.of("out/" + member + '/' + reference),
                PAY_OUT,
                new Movement(
                    account(member, currency),
                    SharedAccounts.outside(member, currency).name(),
                    amount,
                    currency))
            .with("pay-out " + reference + " by anna"));
  }

  @Override
  public List<Posting> takeBack(
      String member, long amount, Nostro nostro, String reference, String text) {
    return List.of(
        Posting.of(
                ids.of("taken/" + member + '/' + reference),
                PAY_OUT,
                in(member, amount, nostro.currency(), reference).movement().back())
            .with(text));
  }

  @Override
  public List<Posting> beside(boolean isIncoming, long amount, Nostro nostro, String reference) {
    return List.of();
  }

  @Override
  public Movement approval() {
    return Ops.approval("marked");
  }

  @Override
  public List<Typed> typedPayIns(Nostro nostro, long fromNs, long toNs) {
    return ledger.find(Query.of(PAY_IN).with(TYPED).between(fromNs, toNs)).stream()
        .map(
            one ->
                new Typed(
                    Typed.PAY_IN,
                    one.id(),
                    one.movement().credit().split(":", -1)[1],
                    one.movement().amount(),
                    one.note().replaceAll("^pay-in | by anna$", ""),
                    one.timestampNs()))
        .toList();
  }

  @Override
  public List<String> accounts(Nostro nostro) {
    return members.stream().map(member -> account(member, nostro.currency())).toList();
  }

  @Override
  public Payers payers(Nostro nostro, BankTables tables) {
    return ownPayers.orElseGet(() -> PrefundedMoney.super.payers(nostro, tables));
  }
}
