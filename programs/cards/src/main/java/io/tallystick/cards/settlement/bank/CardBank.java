package io.tallystick.cards.settlement.bank;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.card.LeavingAcquirers;
import io.tallystick.cards.scheme.event.settlement.PayOutEnded;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.cards.settlement.payment.MemberDebts;
import io.tallystick.cards.settlement.payment.PayOutGate;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.desk.NostroChanges;
import io.tallystick.nostro.desk.PrefundedProgram;
import io.tallystick.nostro.money.AccountClaims;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.currency.Money;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects card clearing to its settlement banks. A process has one instance. */
public final class CardBank implements PrefundedProgram {
  private static final Set<TableName> BANK_TABLES =
      Set.of(
          TableName.MEMBERS,
          TableName.NOSTROS,
          TableName.SETTLEMENT_INSTRUCTIONS,
          TableName.HOLIDAYS);

  private final BankBooks books = new BankBooks();
  private final Catalogue.Parsed parsed = new Catalogue.Parsed();
  private final InstantSource clock;

  /** For callers that do not list open items. */
  public CardBank() {
    this(BankTables.NO_CLOCK);
  }

  public CardBank(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public PrefundedMoney money(Ledger ledger) {
    return new CardMoney(ledger, books, new Catalogue(ledger, parsed).members());
  }

  @Override
  public BankTables tables(Ledger ledger) {
    Catalogue catalogue = new Catalogue(ledger, parsed);
    if (catalogue.inForce(TableName.MEMBERS, Long.MAX_VALUE).isEmpty()) {
      // A server may start before its tables are loaded.
      return new BankTables(List.of(), List.of(), List.of());
    }
    return ofBanks(catalogue.latest(BANK_TABLES));
  }

  private BankTables ofBanks(Tables tables) {
    return new BankTables(
        tables.nostros(),
        tables.instructions(),
        tables.members().keySet(),
        tables.calendars(),
        clock);
  }

  @Override
  public Calendars calendars(Ledger ledger, long bookedNs) {
    return new Catalogue(ledger, parsed).asOf(Set.of(TableName.HOLIDAYS), bookedNs).calendars();
  }

  @Override
  public int scale(Ledger ledger, String currency) {
    return Money.scale(currency);
  }

  /** Puts tables in force, unless they have to wait for approval. */
  public TableLoading.Result load(
      Ledger ledger, Map<TableName, List<Row>> files, String who, ImportApprovals approvals) {
    Catalogue catalogue = new Catalogue(ledger, parsed);
    String version =
        Stream.of(TableName.NOSTROS, TableName.SETTLEMENT_INSTRUCTIONS)
            .map(table -> catalogue.inForce(table, Long.MAX_VALUE))
            .map(change -> change.map(one -> one.data().data32()).orElse(0).toString())
            .collect(Collectors.joining("/"));
    List<Nostro> former = tables(ledger).nostros();
    TableLoading.Result result =
        new TableLoading(ledger, approvals)
            .load(
                files,
                who,
                (before, after) -> {
                  new LeavingAcquirers(ledger).check(before, after);
                  return new NostroChanges(
                          new CardMoney(ledger, books, after.members().values()), Money::scale)
                      .check(ofBanks(before), ofBanks(after), version);
                });
    if (!result.isWaiting()) {
      new AccountClaims(money(ledger)).update(former, tables(ledger).nostros());
    }
    return result;
  }

  /** The rows that repay a member's debt from a typed pay-in. */
  public List<Posting> repayment(Ledger ledger, Payment payment, Use use) {
    return new Debts(money(ledger))
        .repaymentOfTyped(
            payment.member(),
            payment.currency(),
            payment.account(use),
            payment.amount(),
            payment.reference());
  }

  /** The network also gets back what members have repaid of its cover. */
  @Override
  public void collectDebts(Ledger ledger) {
    PrefundedProgram.super.collectDebts(ledger);
    new MemberDebts(ledger).releaseClaims(new Catalogue(ledger, parsed).members());
  }

  @Override
  public void requirePayable(Ledger ledger, String member) {
    reserveDisputed(ledger);
    collectDebts(ledger);
    Optional<TallystickException> refusal =
        new PayOutGate(ledger, new Catalogue(ledger, parsed)).read(member).refusal();
    if (refusal.isPresent()) {
      throw refusal.get();
    }
  }

  @Override
  public MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who) {
    CardPayments payments = new CardPayments(ledger, new Catalogue(ledger, parsed));
    Payment payment = Payment.of(payOut);
    return new MemberPayment() {

      @Override
      public void refuseUnfunded() {
        payments.requireFunds(payment, booker);
      }

      @Override
      public void move(List<Posting> records) {
        List<Posting> rows = new ArrayList<>(records);
        if (!payments.isDue(payment)) {
          rows.addAll(endsOfUnapproved(ledger, payOut, who));
        }
        payments.payOut(payment, booker, who, rows);
      }
    };
  }

  /**
   * A manual pay-out takes the place of the member's nets whose request was declined or has
   * expired, so that no later request pays them too. What it leaves of them has a task.
   */
  private List<Posting> endsOfUnapproved(Ledger ledger, PayOut manual, String who) {
    CardPayments payments = new CardPayments(ledger);
    OrderRequests requests = new OrderRequests(money(ledger));
    List<Posting> rows = new ArrayList<>();
    for (PayOut one : requests.notApproved()) {
      if (one.member().equals(manual.member())
          && one.currency().equals(manual.currency())
          && payments.isNet(one)) {
        rows.add(requests.withdrawal(one.key(), who));
        rows.add(new PayOutEnded(one).posting(new Ids()));
      }
    }
    return rows;
  }

  @Override
  public Optional<Settled> booking(Ledger ledger, PayOut payOut) {
    return new CardPayments(ledger).paidOut(Payment.of(payOut));
  }

  @Override
  public Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking) {
    Tables tables = new Catalogue(ledger, parsed).latest(Set.of(TableName.MEMBERS));
    return new Pacs009.Order(
        booking.id().toReference(),
        payOut.reference(),
        BigDecimal.valueOf(payOut.amount(), Money.scale(payOut.currency())),
        payOut.currency(),
        booking.time(),
        party(tables, MemberName.NETWORK),
        party(tables, payOut.member()));
  }

  private static Pacs009.Party party(Tables tables, String member) {
    Member known = tables.members().get(member);
    return known == null
        ? new Pacs009.Party("", member)
        : new Pacs009.Party(known.bic(), known.name().isEmpty() ? member : known.name());
  }
}
