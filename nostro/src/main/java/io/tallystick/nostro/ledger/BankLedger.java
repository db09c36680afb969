package io.tallystick.nostro.ledger;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.nostro.ledger.MemberMoney.Typed;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.StatementChain;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The ledger's view of one nostro account. Reads each transfer once. Not thread-safe. */
public final class BankLedger {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Ledger ledger;
  private final MemberMoney money;
  private final Nostro nostro;
  private final BankAccounts accounts;
  private final Collection<String> members;
  private final Register register;

  public BankLedger(Ledger ledger, MemberMoney money, Nostro nostro, Collection<String> members) {
    this.ledger = ledger;
    this.money = money;
    this.nostro = nostro;
    this.accounts = new BankAccounts(money.program());
    this.members = members;
    this.register = new Register(ledger, money.program(), nostro);
  }

  public Nostro nostro() {
    return nostro;
  }

  Register register() {
    return register;
  }

  /** The name of a payment in commands. */
  public String name(BankPayment payment) {
    return register.name(payment.key());
  }

  /** Reads what is new, and compares the bank's books with the ledger's as of one moment. */
  public Standing standing() {
    long atNs = register.catchUp().readToNs();
    NostroBooks books = register.books();
    StatementChain chain = books.chain();
    List<OrderBook.InFlight> orders = inFlight(atNs);
    List<Typed> typed = new ArrayList<>(unmatched(money.typedPayIns(nostro, firstNs(), atNs)));
    typed.addAll(unmatched(money.draws(nostro, firstNs(), atNs)));
    long ours =
        nostro.openingBalance()
            + membersMoney(atNs)
            - membersMoney(firstNs())
            + net(List.of(accounts.network(nostro).name()), atNs);
    long difference =
        books.attributed(chain)
            + orders.stream().mapToLong(OrderBook.InFlight::amount).sum()
            + typed.stream().mapToLong(Typed::amount).sum()
            - ours;
    List<Finding> findings =
        new ArrayList<>(new Findings(books, nostro.name(), register::name).all(chain));
    LocalDate today = day(atNs);
    orders.stream()
        .filter(OrderBook.InFlight::isOpenItem)
        .forEach(order -> findings.add(finding(order)));
    if (difference != 0 && !chain.links().isEmpty()) {
      String key = nostro.name() + "/difference/" + register.uses("difference") + '/' + difference;
      String what = "members' money differs from the bank's balance";
      OpenItem item =
          new OpenItem(
              register.name(key),
              ItemKind.DIFFERENCE,
              today,
              difference,
              Counterparty.UNKNOWN,
              "",
              what,
              "",
              true);
      findings.add(new Finding(item, key, Optional.empty(), 0));
    }
    return new Standing(books, chain, findings, orders, typed, difference, today);
  }

  private Finding finding(OrderBook.InFlight order) {
    OrderBook.Placed placed = new OrderBook(ledger, money).find(order.payOut()).orElseThrow();
    Instruction payee = placed.order().payee();
    OpenItem item =
        new OpenItem(
            order.name(),
            ItemKind.ORDER,
            day(placed.orderedNs()),
            order.amount(),
            new Counterparty(payee.account(), payee.bic(), payee.member()),
            placed.order().reference(),
            order.what() + ": " + order.payOut(),
            payee.member(),
            /* isAlarm= */ false);
    return new Finding(item, order.payOut(), Optional.empty(), 0);
  }

  /** Orders for which the bank had yet to book something at a time. */
  public List<OrderBook.InFlight> inFlight(long atNs) {
    return new OrderBook(ledger, money).inFlight(nostro, atNs);
  }

  /**
   * Records that an operator enters a pay-in: an equal credit from the bank then waits for a
   * decision, even before the pay-in is approved. Refuses one that the bank has already reported,
   * since it would count twice.
   */
  public void announcePayIn(String member, long amount, String reference) {
    long nowNs = register.catchUp().readToNs();
    register.books().payments().stream()
        .filter(one -> one.place().isOfMember() && one.placement().subject().equals(member))
        .filter(one -> one.amount() == amount && one.bookedNs() > nowNs - TypedPayIns.LAG_NS)
        .findFirst()
        .ifPresent(this::refuse);
    ledger.open(accounts.of(nostro));
    Posting request =
        new PayInRequest(member, amount, reference)
            .row(
                new BankIds(money.program()),
                accounts,
                nostro,
                nowNs / Duration.ofDays(1).toNanos());
    Checks.that(
        ledger.submit(List.of(request)).join().get(0).isSettled(), "a request is recorded once");
  }

  private void refuse(BankPayment reported) {
    throw TallystickException.of(
        ErrorKind.CONFLICT,
        "reported_by_bank",
        "the bank reported this amount on "
            + reported.reported()
            + " (entry "
            + name(reported)
            + "), and it is booked. If more has come, load the bank's next statement");
  }

  /** Pay-ins typed from the account's first day until a time, that no entry is matched with. */
  public List<Typed> typedPayIns(long atNs) {
    List<Typed> typed = money.typedPayIns(nostro, firstNs(), atNs);
    if (!typed.isEmpty()) {
      register.catchUp();
    }
    return unmatched(typed);
  }

  private List<Typed> unmatched(List<Typed> typed) {
    return typed.stream().filter(one -> !register.isMatched(one)).toList();
  }

  private long membersMoney(long atNs) {
    List<String> all = new ArrayList<>(money.accounts(nostro));
    if (nostro.use() != Use.COLLATERAL) {
      members.forEach(member -> all.add(accounts.owes(member, nostro.currency())));
    }
    return net(all, atNs);
  }

  private long net(List<String> names, long atNs) {
    return ledger.balances(names, atNs).values().stream().mapToLong(Balances::net).sum();
  }

  private LocalDate day(long timestampNs) {
    return LocalDate.ofInstant(Instant.ofEpochSecond(0, timestampNs), nostro.zone());
  }

  private long firstNs() {
    return nostro.from().atStartOfDay(nostro.zone()).toEpochSecond() * NANOS_PER_SECOND;
  }
}
