package io.tallystick.nostro.reconcile;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.CreditRequest;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.InFlight;
import io.tallystick.nostro.register.DuplicateCredits;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The ledger's view of one nostro account. Members' money is not kept by bank account, so it is
 * compared with all accounts of the currency and use together. Reads each transfer once. Not
 * thread-safe.
 */
public final class BankLedger {
  /** How long a credit of the bank refuses an equal manual pay-in. */
  private static final Duration LAG = Duration.ofDays(5);

  private final MemberMoney money;
  private final Nostro nostro;
  private final BankTables tables;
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
    this.money = money;
    this.tables = tables;
    this.nostro = nostro;
    this.pool =
        tables.nostros().stream()
            .filter(one -> one.currency().equals(nostro.currency()) && one.use() == nostro.use())
            .toList();
    Checks.that(pool.contains(nostro), "the account is in the table");
  }

  public Nostro nostro() {
    return nostro;
  }

  public OrderBook orders() {
    return orders;
  }

  public BankTables tables() {
    return tables;
  }

  public NostroAccount account() {
    return new NostroAccount(money, nostro);
  }

  /** The account's register as it was last read. */
  public Register register() {
    return registers.last(nostro);
  }

  /** The register of an account in the pool, read to the same moment as this account's. */
  private Register register(Nostro one) {
    return registers.catchUp(one, register().atNs());
  }

  /** How often decisions about any account of this currency and use have used a key. */
  public int uses(String key) {
    return pool.stream().mapToInt(one -> register(one).uses(key)).sum();
  }

  /** The name of a payment in commands. */
  public String name(BankPayment payment) {
    return money.ids().itemName(payment.key());
  }

  /** {@link #standing()} with all statements and payments of a day, however old. */
  public Standing standing(LocalDate day) {
    Standing recent = standing();
    return recent.books().mayLack(day) ? recalled() : recent;
  }

  /** {@link #standing()} with all payments, however old. */
  public Standing recalled() {
    registers.recall(nostro);
    return standing();
  }

  /** Reads what is new, and compares the bank's books with the ledger's as of one moment. */
  public Standing standing() {
    Register register = registers.catchUp(nostro);
    long atNs = register.atNs();

    List<InFlight> inFlight = inFlight(atNs);
    List<Typed> typed = new ArrayList<>(typedPayIns(atNs));
    typed.addAll(unmatched(money.draws(nostro, firstNs(), atNs)));
    boolean answersForAll = answersForAll();
    long difference = answersForAll ? difference(inFlight, typed, atNs) : 0;
    List<Finding> findings = new ArrayList<>(register.findings());
    inFlight.stream()
        .filter(InFlight::isOpenItem)
        .forEach(order -> findings.add(finding(order, order.what())));
    findings.addAll(overdue(register));
    LocalDate today = nostro.dayAt(atNs);
    if (difference != 0 && !register.books().statements().isEmpty()) {
      String key = nostro.name() + "/difference/" + uses("difference") + '/' + difference;
      String what = "members' money differs from the bank's balance";
      findings.add(
          Finding.fault(
              money.ids().itemName(key), key, ItemKind.DIFFERENCE, today, difference, what));
    }
    return new Standing(
        register.books(), findings, inFlight, typed, difference, answersForAll, today);
  }

  private boolean answersForAll() {
    return pool.stream()
        .takeWhile(one -> !one.equals(nostro))
        .allMatch(one -> register(one).books().statements().isEmpty());
  }

  /** Reads what is new, but no balances of members. */
  public Backlog backlog() {
    Register register = registers.catchUp(nostro);
    int inDoubt = (int) inFlight(register.atNs()).stream().filter(InFlight::isOpenItem).count();
    return new Backlog(
        register.findings().size() + inDoubt + overdue(register).size(),
        orders.unanswered(nostro),
        register.members().isEmpty() ? List.of() : money.debts().of(register.members()));
  }

  /** Reads what is new, and finds the overdue statement, orders and manual pay-ins. */
  public List<Finding> overdue() {
    return overdue(registers.catchUp(nostro));
  }

  private List<Finding> overdue(Register register) {
    List<Finding> findings = new ArrayList<>();
    OverdueStatement.find(money.ids(), tables, nostro, latestClosed(List.of(nostro)), now(register))
        .ifPresent(findings::add);
    latestClosed(List.of(nostro)).ifPresent(day -> findings.addAll(overdueOrders(register, day)));
    if (answersForAll()) {
      latestClosed(pool).ifPresent(day -> findings.addAll(overduePayIns(register.atNs(), day)));
    }
    return findings;
  }

  private Optional<LocalDate> latestClosed(List<Nostro> accounts) {
    return accounts.stream()
        .flatMap(one -> register(one).books().statements().stream())
        .map(one -> one.head().closed())
        .max(LocalDate::compareTo);
  }

  private List<Finding> overdueOrders(Register register, LocalDate latestClosed) {
    LocalDate reported = Collections.min(List.of(latestClosed, nostro.dayAt(register.atNs())));
    String what = "no statement up to %s has the debit of the order %s: ask the bank";
    return OverdueOrders.find(orders, tables, nostro, reported, register.atNs()).stream()
        // An open debit of the same amount is probably the order's, and leads to their match.
        .filter(
            one ->
                register.findings().stream()
                    .noneMatch(open -> open.item().amount() == one.amount()))
        .map(one -> finding(one, what.formatted(reported, one.order().payOut())))
        .toList();
  }

  private List<Finding> overduePayIns(long atNs, LocalDate latestClosed) {
    // A statement cannot know of days that the ledger, which dates the pay-ins, has not reached.
    LocalDate reported = Collections.min(List.of(latestClosed, nostro.dayAt(atNs)));
    List<Finding> overdue =
        typedPayIns(atNs).stream().flatMap(one -> overdue(one, reported).stream()).toList();
    if (overdue.isEmpty()) {
      return overdue;
    }
    // An open credit of the same amount is probably the pay-in's, and its item leads to their
    // match.
    Set<Long> openAmounts =
        pool.stream()
            .flatMap(one -> register(one).findings().stream())
            .map(one -> one.item().amount())
            .collect(Collectors.toSet());
    return overdue.stream().filter(one -> !openAmounts.contains(one.item().amount())).toList();
  }

  private Optional<Finding> overdue(Typed payIn, LocalDate reported) {
    return payIn.valueDate().isPresent()
        ? OverduePayIn.ofFunding(money.ids(), payIn, fundingDates())
        : OverduePayIn.find(money.ids(), tables, nostro, payIn, reported);
  }

  /** Minor units that the pool's accounts hold beyond members' money and all other items. */
  private long difference(List<InFlight> inFlight, List<Typed> typed, long atNs) {
    long difference =
        typed.stream().mapToLong(Typed::amount).sum()
            - (membersMoney(atNs) - membersMoney(firstNs()));
    for (Nostro one : pool) {
      difference += ofMembers(one, one.equals(nostro) ? inFlight : orders.inFlight(one, atNs));
    }
    return difference;
  }

  /** Members' net inflow to an account since its first day, including orders in flight. */
  private long ofMembers(Nostro one, List<InFlight> orders) {
    NostroAccount account = new NostroAccount(money, one);
    return register(one).books().attributed()
        + orders.stream().mapToLong(InFlight::amount).sum()
        - one.openingBalance()
        - net(List.of(account.network().name(), account.swept().name()), register().atNs());
  }

  private Finding finding(InFlight order, String what) {
    OrderBook.Placed placed = order.order();
    Instruction payee = placed.order().payee();
    OpenItem item =
        new OpenItem(
            placed.name().instruction(),
            ItemKind.ORDER,
            nostro.dayAt(placed.orderedNs()),
            order.amount(),
            new Counterparty(payee.account(), payee.bic(), payee.member()),
            placed.order().reference(),
            what,
            payee.member(),
            /* isAlarm= */ order.progress().isRefundInDoubt(),
            /* disputed= */ 0);
    return new Finding(item, placed.payOut(), Optional.empty());
  }

  /** Orders for which the bank had yet to book something at a time. */
  public List<InFlight> inFlight(long atNs) {
    return orders.inFlight(nostro, atNs);
  }

  public DuplicateCredits duplicates() {
    return new DuplicateCredits(
        account(), one -> one.timestampNs() >= firstNs() && isUnmatched(one));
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
    List<String> booked = new ArrayList<>();
    duplicates()
        .manualPayIns(member -> !member.equals(payee), amount)
        .forEach(payIn -> booked.add("the manual pay-in " + payIn.name()));
    draws().stream()
        .filter(draw -> draw.amount() == amount)
        .forEach(draw -> booked.add("the draw " + draw.member() + '/' + draw.reference()));
    return booked.isEmpty()
        ? evidence
        : evidence.and(
            "Warning: this entry may be %s, which no entry of the bank is matched with. If it is, this step counts the money twice: decline it, and have the two matched."
                .formatted(String.join(" or ", booked)));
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
    announce(request);
    DuplicateCredits duplicates = duplicates();
    if (duplicates.isAwaitingDecision(request)) {
      throw reportedByBank(
          "the bank reported this amount, and a request to credit it to %s awaits approval. Approve or decline that request"
              .formatted(member));
    }

    Id id = money.payInId(member, nostro.currency(), reference);
    List<Posting> rows = duplicates.supersede(member, amount, one -> !one.isPayIn(), id);
    Register register = registers.catchUp(nostro);
    long sinceNs = register.atNs() - LAG.toNanos();
    register.books().payments().stream()
        .filter(one -> one.place().isOfMember() && one.placement().subject().equals(member))
        .filter(one -> one.amount() == amount && isRecent(one, sinceNs))
        .findFirst()
        .ifPresent(this::refuse);
    return rows;
  }

  /** After this, every load either has settled or sees the request. */
  public void announce(CreditRequest request) {
    duplicates().announce(request);
    // A load that has missed the announcement takes this turn first, or loses it and reads again.
    Posting turn = new EntryRows(account()).turn(registers.catchUp(nostro).turns() + 1);
    money.ledger().submit(List.of(turn)).join();
  }

  /** A forward-dated credit is recent until some days after its value date. */
  private boolean isRecent(BankPayment payment, long sinceNs) {
    return payment.bookedNs() > sinceNs
        || payment.placement().isForward()
        || payment.first().forwardTo(nostro.dayAt(sinceNs)).isPresent();
  }

  private void refuse(BankPayment reported) {
    String valueDate =
        reported.placement().valueDate().map(date -> " with the value date " + date).orElse("");
    throw reportedByBank(
        "the bank reported this amount on %s (entry %s), and it is booked%s. If more has come, load the bank's next statement"
            .formatted(reported.reported(), name(reported), valueDate));
  }

  /** The refusal of a manual pay-in that would count twice. */
  public static TallystickException reportedByBank(String message) {
    return BankError.REPORTED_BY_BANK.error(message);
  }

  /** Manual pay-ins from the first day of the pool until a time, that no entry is matched with. */
  List<Typed> typedPayIns(long atNs) {
    return unmatched(money.typedPayIns(nostro, firstNs(), atNs));
  }

  /** The manual pay-ins that no entry is matched with, as the register was last read. */
  public List<Typed> unreportedPayIns() {
    return typedPayIns(register().atNs());
  }

  FundingDates fundingDates() {
    LocalDate today = LocalDate.ofInstant(now(register()), nostro.zone());
    return new FundingDates(today, latestClosed(List.of(nostro)));
  }

  private Instant now(Register register) {
    return Collections.max(
        List.of(tables.clock().instant(), Instant.ofEpochSecond(0, register.atNs())));
  }

  /** The draws of collateral that no entry of this account is matched with. */
  public List<Typed> draws() {
    return unmatched(money.draws(nostro, firstNs(), registers.catchUp(nostro).atNs()));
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

      tables
          .members()
          .forEach(
              member ->
                  all.add(SharedAccounts.debt(money.program(), member, nostro.currency()).name()));
    }
    return net(all, atNs);
  }

  private long net(List<String> names, long atNs) {
    return money.ledger().balances(names, atNs).values().stream().mapToLong(Balances::net).sum();
  }

  private long firstNs() {
    return pool.stream().mapToLong(one -> one.startNs(one.from())).min().orElseThrow();
  }
}
