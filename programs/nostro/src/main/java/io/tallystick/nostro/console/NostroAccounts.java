package io.tallystick.nostro.console;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.nostro.event.entry.ItemDecided;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.BookingDay;
import io.tallystick.nostro.match.DayPart;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderLine;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.orderbook.OrderRequests.Stage;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.nostro.reconcile.Backlog;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.RequestRemark;
import io.tallystick.program.event.BookingMissed;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.treasury.BookingMarks;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a program's nostro accounts for pages, and keeps what it has read. Not thread-safe. */
public final class NostroAccounts {
  private final Ledger ledger;
  private final MemberMoney money;
  private final BankTables tables;
  private final ToIntFunction<String> scales;
  private final PayOutFolders folders;
  private final ProgramTerms terms;
  private final OrderBook orders;
  private final Registers registers;
  private final Map<Nostro, OpenItems> items = new HashMap<>();

  /** An open item with its account. */
  record Item(Nostro nostro, OpenItem item) {
    long ageDays(PageClock clock) {
      return Math.max(
          0, ChronoUnit.DAYS.between(item.day(), LocalDate.ofInstant(clock.now(), nostro.zone())));
    }
  }

  /**
   * The accounts of one version of a program's tables.
   *
   * @param scales decimal places by currency
   * @param folders where the server writes orders and advices
   */
  public NostroAccounts(
      PrefundedMoney money,
      BankTables tables,
      ToIntFunction<String> scales,
      PayOutFolders folders) {
    this(money, tables, scales, folders, new PrefundedTerms(money.program()));
  }

  /** The same for a program with terms of its own. */
  public NostroAccounts(
      MemberMoney money,
      BankTables tables,
      ToIntFunction<String> scales,
      PayOutFolders folders,
      ProgramTerms terms) {
    this.terms = terms;
    this.folders = folders;
    this.scales = scales;
    this.ledger = money.ledger();
    this.money = money;
    this.tables = tables;
    this.orders = OrderBook.of(money);
    this.registers = new Registers(money);
  }

  public MemberMoney memberMoney() {
    return money;
  }

  BankTables tables() {
    return tables;
  }

  ProgramTerms terms() {
    return terms;
  }

  List<Nostro> all() {
    return tables.nostros();
  }

  /** The first word of the program's commands. */
  String program() {
    return money.program();
  }

  /** The arguments of a command below {@code bank}. */
  List<String> command(String... words) {
    return Stream.concat(Stream.of(money.program(), "bank"), Stream.of(words)).toList();
  }

  Optional<BookingMissed> missedBooking() {
    return BookingMarks.missed(ledger, money.program());
  }

  /** The members with an account in a currency, in alphabetical order. */
  List<String> members(String currency) {
    return tables.members().stream()
        .filter(member -> money.has(member, currency))
        .sorted()
        .toList();
  }

  int scale(String currency) {
    return scales.applyAsInt(currency);
  }

  /** The names of the items whose decision or return waits for approval. */
  Set<String> itemsAwaitingApproval() {
    Set<String> names = new HashSet<>();
    for (WaitingRow row : ledger.awaitingApproval()) {
      Event event = EventReader.tolerant(BankEvents::read).read(row).orElse(null);
      if (event instanceof ItemDecided decided) {
        names.addAll(decided.items());
      } else if (event instanceof OrderApproved approved && approved.order().isToPayer()) {
        // The reference of a return begins with the name of its item.
        names.add(approved.order().reference().split("[ -]", 2)[0]);
      }
    }
    return names;
  }

  /** The orders whose money has not moved. */
  List<Unpaid> unpaid() {
    return new OrderRequests(money).standing();
  }

  /** The unbooked pay-outs that wait for approval, or have a task of {@link BankTasks}. */
  public Set<PayOut> requested() {
    return new OrderRequests(money)
        .unpaid().stream()
            .filter(one -> one.stage() != Stage.WITHDRAWN)
            .map(one -> PayOut.of(one.order()))
            .collect(Collectors.toSet());
  }

  /** The unbooked pay-outs that wait for approval, or that the server is to book. */
  public List<PayOut> underWay() {
    return unpaid().stream().filter(Unpaid::isLive).map(one -> PayOut.of(one.order())).toList();
  }

  /** Makes a command use the server's folder. */
  public List<String> folderOption() {
    return folders.program().map(one -> "--folder=" + one.normalize()).stream().toList();
  }

  public List<PayOut> withdrawnAfter(long timestampNs) {
    return new OrderRequests(money).withdrawnAfter(timestampNs);
  }

  public boolean isWithdrawn(PayOut payOut) {
    return new OrderRequests(money).isWithdrawn(payOut.key());
  }

  Nostro.Use use(PayOut payOut) {
    return money.use(payOut);
  }

  UnwrittenFiles unwritten() {
    return new UnwrittenFiles(money);
  }

  /** Warns the approver of the waiting orders that were withdrawn. */
  public List<RequestRemark> withdrawnOrders(List<WaitingRow> waiting) {
    String text = "This pay-out was withdrawn, so approving it pays nothing. Decline it.";
    return waiting.stream()
        .filter(
            row ->
                OrderApproved.read(row)
                    .filter(approved -> isWithdrawn(PayOut.of(approved.order())))
                    .isPresent())
        .map(row -> new RequestRemark(row, RequestRemark.Kind.STALE, text))
        .toList();
  }

  /** The order of a pay-out whose money has moved. */
  public Optional<OrderBook.Placed> placed(String payOut) {
    return orders.find(payOut);
  }

  /** An order that was sent, by its name. */
  Optional<OrderBook.Placed> order(String name) {
    return orders.called(name);
  }

  /** The debts of some members, in all their currencies. */
  public List<Debts.Debt> debts(List<String> members) {
    return money.debts().of(members);
  }

  Cell money(long minorUnits, String currency) {
    return Cell.money(minorUnits, currency, scales.applyAsInt(currency));
  }

  Backlog backlog(Nostro nostro) {
    return openItems(nostro).bank().backlog();
  }

  private OpenItems openItems(Nostro nostro) {
    return items.computeIfAbsent(nostro, one -> new OpenItems(money, tables, one, registers));
  }

  /** The manual pay-ins that a credit of this amount may repeat. */
  List<ManualPayIn> manualPayIns(Nostro nostro, long amount) {
    return openItems(nostro).bank().manualPayIns(amount);
  }

  /** Minor units of drawn collateral that have yet to reach the settlement account. */
  public long drawsToTransfer(String currency) {
    return tables
        .payingFrom(currency, Nostro.Use.SETTLEMENT)
        .map(nostro -> draws(nostro).stream().mapToLong(MemberMoney.Typed::amount).sum())
        .orElse(0L);
  }

  /**
   * Minor units by which the settlement account's open credits may cancel its open debits, as the
   * return of a sweep does. Until they are matched, only the debits count in its cash.
   */
  public long offsettingItems(String currency) {
    Map<Boolean, Long> bySide =
        tables.payingFrom(currency, Nostro.Use.SETTLEMENT).stream()
            .flatMap(nostro -> openItems(nostro).list().stream())
            .filter(item -> item.kind() == ItemKind.UNIDENTIFIED)
            .collect(
                Collectors.partitioningBy(
                    item -> item.amount() > 0, Collectors.summingLong(OpenItem::amount)));
    return Math.min(bySide.get(true), -bySide.get(false));
  }

  List<MemberMoney.Typed> draws(Nostro nostro) {
    return openItems(nostro).bank().draws();
  }

  /** The number of open items in all accounts, without those of some names. */
  public long openItemsApartFrom(Set<String> names) {
    return all().stream()
        .filter(nostro -> backlog(nostro).openItems() > 0)
        .flatMap(nostro -> items(nostro).stream())
        .filter(one -> !names.contains(one.item().name()))
        .count();
  }

  List<Item> items(Nostro nostro) {
    return openItems(nostro).list().stream().map(item -> new Item(nostro, item)).toList();
  }

  /** Both books on the day of the latest statement; empty before the first one. */
  Optional<Reconciliation> reconciliation(Nostro nostro) {
    try {
      return Optional.of(new Reconciler(openItems(nostro).bank()).latest());
    } catch (TallystickException e) {
      if (!e.is(BankError.STATEMENT_MISSING)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  long typedSince(Nostro nostro) {
    return new Reconciler(openItems(nostro).bank()).typedSince();
  }

  /** The open orders, then the recent ones, each newest first. */
  List<OrderLine> orders() {
    return OrderLine.all(money, orders, all()).stream()
        .sorted(Comparator.comparing(OrderLine::isOpen).thenComparing(OrderLine::timeNs).reversed())
        .toList();
  }

  /** The statements of a booking day, in the order of loading. */
  List<DayPart> statements(Nostro nostro, LocalDate day) {
    return openItems(nostro)
        .bank()
        .register()
        .books()
        .days()
        .on(day)
        .map(BookingDay::parts)
        .orElse(List.of());
  }
}
