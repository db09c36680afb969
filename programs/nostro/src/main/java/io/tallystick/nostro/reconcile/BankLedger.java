package io.tallystick.nostro.reconcile;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.StatementChain;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankAccounts;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.register.CreditRequest;
import io.tallystick.nostro.register.DuplicateCredits;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.ledger.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ledger's view of one nostro account. Members' money is not kept by bank account, so it is
 * compared with all accounts of the currency and use together. Reads each transfer once. Not
 * thread-safe.
 */
public final class BankLedger {
  /** How long a credit of the bank refuses an equal manual pay-in. */
  private static final Duration LAG = Duration.ofDays(5);

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Ledger ledger;
  private final MemberMoney money;
  private final Nostro nostro;
  private final BankAccounts accounts;
  private final Collection<String> members;
  private final Register register;
  private final OrderBook orders;

  /** The accounts of this currency and use, in the table's order. */
  private final List<Nostro> pool;

  private final Registers registers;

  public BankLedger(MemberMoney money, Nostro nostro, BankTables tables) {
    this(money, nostro, tables, new Registers(money));
  }

  public BankLedger(MemberMoney money, Nostro nostro, BankTables tables, Registers registers) {
    this.registers = registers;
    this.orders = OrderBook.of(money);
    this.ledger = money.ledger();
    this.money = money;
    this.nostro = nostro;
    this.accounts = new BankAccounts(money.program());
    this.members = tables.members();
    this.pool =
        tables.nostros().stream()
            .filter(one -> one.currency().equals(nostro.currency()) && one.use() == nostro.use())
            .toList();
    Checks.that(pool.contains(nostro), "the account is in the table");
    this.register = registers.of(nostro);
  }

  public Nostro nostro() {
    return nostro;
  }

  public OrderBook orders() {
    return orders;
  }

  public Register register() {
    return register;
  }

  /** The register of an account in the pool, read to the same moment as this account's. */
  private Register register(Nostro one) {
    return one.equals(nostro) ? register : registers.of(one).catchUp(register.readToNs());
  }

  /** How often decisions about any account of this currency and use have used a key. */
  public int uses(String key) {
    return pool.stream().mapToInt(one -> register(one).uses(key)).sum();
  }

  /** The name of a payment in commands. */
  public String name(BankPayment payment) {
    return register.name(payment.key());
  }

  /** {@link #standing()} with all statements and payments of a day, however old. */
  public Standing standing(LocalDate day) {
    Standing recent = standing();
    return recent.books().mayLack(day) ? recalled() : recent;
  }

  /** {@link #standing()} with all payments, however old. */
  public Standing recalled() {
    register.recall();
    return standing();
  }

  /** Reads what is new, and compares the bank's books with the ledger's as of one moment. */
  public Standing standing() {
    long atNs = register.catchUp().readToNs();
    NostroBooks books = register.books();
    StatementChain chain = books.chain();
    List<OrderBook.InFlight> orders = inFlight(atNs);
    List<Typed> typed = new ArrayList<>(unmatched(money.typedPayIns(nostro, firstNs(), atNs)));
    typed.addAll(unmatched(money.draws(nostro, firstNs(), atNs)));
    boolean answersForAll =
        pool.stream()
            .takeWhile(one -> !one.equals(nostro))
            .allMatch(one -> register(one).books().statements().isEmpty());
    long difference = 0;
    if (answersForAll) {
      difference =
          typed.stream().mapToLong(Typed::amount).sum()
              - (membersMoney(atNs) - membersMoney(firstNs()));
      for (Nostro one : pool) {
        difference +=
            one.equals(nostro)
                ? ofMembers(one, chain, orders)
                : ofMembers(one, register(one).books().chain(), this.orders.inFlight(one, atNs));
      }
    }
    List<Finding> findings =
        new ArrayList<>(new Findings(books, nostro.name(), register::name).all(chain));
    LocalDate today = day(atNs);
    orders.stream()
        .filter(OrderBook.InFlight::isOpenItem)
        .forEach(order -> findings.add(finding(order)));
    if (difference != 0 && !chain.links().isEmpty()) {
      String key = nostro.name() + "/difference/" + uses("difference") + '/' + difference;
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
      findings.add(new Finding(item, key, Optional.empty()));
    }
    return new Standing(books, chain, findings, orders, typed, difference, answersForAll, today);
  }

  /** Members' net inflow to an account since its first day, including orders in flight. */
  private long ofMembers(Nostro one, StatementChain chain, List<OrderBook.InFlight> orders) {
    return register(one).books().attributed(chain)
        + orders.stream().mapToLong(OrderBook.InFlight::amount).sum()
        - one.openingBalance()
        - net(List.of(accounts.network(one).name()), register.readToNs());
  }

  private Finding finding(OrderBook.InFlight order) {
    OrderBook.Placed placed = orders.find(order.payOut()).orElseThrow();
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
            /* isAlarm= */ placed.progress().isRefundInDoubt());
    return new Finding(item, order.payOut(), Optional.empty());
  }

  /** Orders for which the bank had yet to book something at a time. */
  public List<OrderBook.InFlight> inFlight(long atNs) {
    return orders.inFlight(nostro, atNs);
  }

  public DuplicateCredits duplicates() {
    return new DuplicateCredits(
        money, nostro, one -> one.timestampNs() >= firstNs() && isUnmatched(one));
  }

  /** The manual pay-ins that a credit of this amount may repeat, booked ones first. */
  public List<ManualPayIn> manualPayIns(long amount) {
    return duplicates().manualPayIns(any -> true, amount);
  }

  /**
   * Warns the approver if an entry may be booked already: as the manual pay-in of another member
   * than its payee, or as a draw.
   *
   * @param amount minor units, negative for a debit
   */
  public Evidence warnIfBooked(Evidence evidence, long amount, String payee) {
    String booked =
        Stream.concat(
                duplicates().manualPayIns(member -> !member.equals(payee), amount).stream()
                    .map(payIn -> "the manual pay-in " + payIn.name()),
                draws().stream()
                    .filter(draw -> draw.amount() == amount)
                    .map(draw -> "the draw " + draw.member() + '/' + draw.reference()))
            .collect(Collectors.joining(" or "));
    return booked.isEmpty()
        ? evidence
        : evidence.and(
            "Warning: this entry may be %s, which no entry of the bank is matched with. If it is, this step counts the money twice: decline it, and have the two matched."
                .formatted(booked));
  }

  /**
   * Announces a manual pay-in, so that an equal credit from the bank waits for a decision even
   * before the pay-in is approved.
   *
   * @return rows to link with the pay-in; see {@link DuplicateCredits}
   * @throws TallystickException {@code reported_by_bank} if it would count twice
   */
  public List<Posting> announcePayIn(String member, long amount, String reference) {
    CreditRequest request = CreditRequest.ofPayIn(member, amount, reference);
    DuplicateCredits duplicates = duplicates();
    duplicates.announce(request);
    // A load that has missed the announcement takes this turn first, or loses it and reads again.
    Posting turn = new EntryRows(money.program(), nostro).turn(register.catchUp().turns() + 1);
    ledger.submit(List.of(turn)).join();
    if (duplicates.isAwaitingDecision(request)) {
      throw reportedByBank(
          "the bank reported this amount, and a request to credit it to %s awaits approval. Approve or decline that request"
              .formatted(member));
    }
    Id id = money.payInId(member, nostro.currency(), reference);
    List<Posting> rows = duplicates.supersede(member, amount, one -> !one.isPayIn(), id);
    long sinceNs = register.catchUp().readToNs() - LAG.toNanos();
    register.books().payments().stream()
        .filter(one -> one.place().isOfMember() && one.placement().subject().equals(member))
        .filter(one -> one.amount() == amount && isRecent(one, sinceNs))
        .findFirst()
        .ifPresent(this::refuse);
    return rows;
  }

  /** A forward-dated credit is recent until some days after its value date. */
  private boolean isRecent(BankPayment payment, long sinceNs) {
    return payment.bookedNs() > sinceNs
        || payment.placement().isForward()
        || payment.first().forwardTo(day(sinceNs)).isPresent();
  }

  private void refuse(BankPayment reported) {
    throw reportedByBank(
        "the bank reported this amount on "
            + reported.reported()
            + " (entry "
            + name(reported)
            + "), and it is booked"
            + reported
                .placement()
                .valueDate()
                .map(date -> " with the value date " + date)
                .orElse("")
            + ". If more has come, load the bank's next statement");
  }

  /** The refusal of a manual pay-in that would count twice. */
  public static TallystickException reportedByBank(String message) {
    return TallystickException.of(ErrorKind.CONFLICT, "reported_by_bank", message);
  }

  /** Manual pay-ins from the first day of the pool until a time, that no entry is matched with. */
  public List<Typed> typedPayIns(long atNs) {
    List<Typed> typed = money.typedPayIns(nostro, firstNs(), atNs);
    if (!typed.isEmpty()) {
      register.catchUp();
    }
    return unmatched(typed);
  }

  /** The draws of collateral that no entry of this account is matched with. */
  public List<Typed> draws() {
    return unmatched(money.draws(nostro, firstNs(), register.catchUp().readToNs()));
  }

  private List<Typed> unmatched(List<Typed> typed) {
    return typed.stream().filter(this::isUnmatched).toList();
  }

  private boolean isUnmatched(Typed typed) {
    return pool.stream().noneMatch(account -> register(account).isMatched(typed));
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

  public LocalDate day(long timestampNs) {
    return LocalDate.ofInstant(Instant.ofEpochSecond(0, timestampNs), nostro.zone());
  }

  private long firstNs() {
    return pool.stream()
        .mapToLong(one -> one.from().atStartOfDay(one.zone()).toEpochSecond() * NANOS_PER_SECOND)
        .min()
        .orElseThrow();
  }
}
