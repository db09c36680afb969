package io.tallystick.nostro.orderbook;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.nostro.event.order.OrderChanged;
import io.tallystick.nostro.event.order.OrderStateEntered;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.Side;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderEvent;
import io.tallystick.nostro.order.OrderEvent.Kind;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.OrderRules;
import io.tallystick.nostro.order.OrderRules.Effect;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Payment orders whose money has moved, and the bank's entries for them. From its first step on an
 * order is fixed: a repeat writes the same file, even if the tables have changed. A process has one
 * instance, {@link #of}. Thread-safe.
 */
public final class OrderBook {

  private final MemberMoney money;
  private final Projection<OrderIndex> orders;
  private final ForgottenOrders forgotten;
  private final OrderSearch search = new OrderSearch(this);

  /** All orders, from a search that may find an old one until {@link #release}. */
  private Optional<Projection<OrderIndex>> recalled = Optional.empty();

  /** Orders without a turn that were looked up by id. A further step replaces their key. */
  private final Map<PayOutRecords, Placed> former = new WeakHashMap<>();

  /** An order's progress from a time on, in nanoseconds since 1970. */
  public record Step(long timestampNs, OrderProgress progress) {}

  /**
   * An order whose money has moved.
   *
   * @param number of its latest step in the ledger, from 1
   * @param steps oldest first; the first is when its money moved
   */
  public record Placed(PaymentOrder order, OrderName name, int number, List<Step> steps) {
    /** {@code MEMBER/CURRENCY/REFERENCE}. */
    public String payOut() {
      return order.payOut();
    }

    public String fileName() {
      return "%s-%s-%s.xml"
          .formatted(order.payee().member(), order.payee().currency(), name.instruction());
    }

    public long orderedNs() {
      return steps.get(0).timestampNs();
    }

    public OrderProgress progress() {
      return progressAt(Long.MAX_VALUE);
    }

    public OrderState state() {
      return progress().state();
    }

    public OrderProgress progressAt(long atNs) {
      return steps.stream()
          .filter(step -> step.timestampNs() <= atNs)
          .map(Step::progress)
          .reduce(OrderProgress.NEW, (earlier, later) -> later);
    }

    boolean isFrom(Nostro nostro) {
      return order.nostro().name().equals(nostro.name());
    }

    Placed with(Step next) {
      return new Placed(
          order, name, number + 1, Stream.concat(steps.stream(), Stream.of(next)).toList());
    }
  }

  /**
   * The effect of a bank's entry on an order.
   *
   * @param payOut empty if several orders fit
   * @param isPlaced whether it is the order's debit or return; if not, it is an open item
   * @param rows to be linked with the entry; they fail if the order has changed meanwhile
   * @param rest minor units that the order does not explain, negative for a loss
   * @param remark explains the rest
   */
  public record OrderEntry(
      String payOut,
      boolean isPlaced,
      List<Posting> rows,
      long rest,
      String remark,
      boolean isAlarm) {}

  /** An order for which the bank had yet to book something, with its progress at that time. */
  public record InFlight(Placed order, OrderProgress progress) {
    /** Minor units, negative for a debit. */
    public long amount() {
      return progress.unbooked(order.order().amount());
    }

    /** Whether the bank has rejected it, but may have paid. */
    public boolean isOpenItem() {
      return progress.isInDoubt() || progress.isRefundInDoubt();
    }

    public String what() {
      return progress.describeUnbooked() + ": " + order.payOut();
    }
  }

  /** The process's one book of orders. */
  public static OrderBook of(MemberMoney money) {
    return money
        .books()
        .shared(money.ledger(), OrderBook.class, () -> new OrderBook(money, /* isWhole= */ false));
  }

  /** A book of its own, which also lists old, finished orders. */
  public static OrderBook whole(MemberMoney money) {
    return new OrderBook(money, /* isWhole= */ true);
  }

  private OrderBook(MemberMoney money, boolean isWhole) {
    this.money = money;
    this.orders = OrderIndex.projection(money, isWhole);
    this.forgotten = new ForgottenOrders(money);
  }

  /** Makes searches include the orders that were placed since the last call. */
  public synchronized OrderBook catchUp() {
    orders.catchUp();
    orders.saveIfDue();
    recalled.ifPresent(Projection::catchUp);
    return this;
  }

  /** Frees the memory of the old orders that a file has named. */
  public synchronized void release() {
    recalled = Optional.empty();
  }

  public ForgottenOrders forgotten() {
    return forgotten;
  }

  /** When an unpaid pay-out was first requested; now if it never was. */
  public Due due(String payOut) {
    return catchUp()
        .query(index -> index.find(payOut))
        .map(records -> Due.at(records.rows.get(0).timestampNs()))
        .orElse(Due.NOW);
  }

  /** Whether a bank's entry has the name or UETR of an order. */
  public boolean isNamed(Nostro nostro, BankEntry entry) {
    return search.ofEntry(nostro, entry).isNamed();
  }

  /** Queries the recent orders as they were last read. */
  synchronized <T> T query(Function<OrderIndex, T> query) {
    return query.apply(orders.state());
  }

  /** Queries all orders if the recent ones may lack the answer. */
  synchronized <T> T query(Predicate<OrderIndex> mayLack, Function<OrderIndex, T> query) {
    if (!mayLack.test(orders.state())) {
      return query(query);
    }

    recalled = recalled.or(() -> Optional.of(OrderIndex.projection(money, /* isWhole= */ true)));
    return query.apply(recalled.orElseThrow().state());
  }

  /**
   * The order of a pay-out, however old; empty if its money has not moved. It is looked up by id.
   */
  public Optional<Placed> find(String payOut) {
    Ledger ledger = money.ledger();
    List<Settled> states = new ArrayList<>();
    List<Step> later = new ArrayList<>();
    Optional<Settled> next =
        ledger.find(money.ids().state(payOut, 1)).filter(first -> first.code() == Codes.BANK_STATE);
    for (int number = 2; next.isPresent(); number++) {
      Settled row = next.get();
      if (row.code() == Codes.BANK_STATE) {
        states.add(row);
      } else {
        later.add(new Step(row.timestampNs(), OrderChanged.of(row).progress()));
      }
      next = ledger.find(money.ids().state(payOut, number));
    }
    if (states.isEmpty()) {
      return Optional.empty();
    }
    Id digest = states.get(0).data().data128();
    PaymentOrder order =
        OrderApproved.of(ledger.find(OrderApproved.id(money.ids(), payOut, digest)).orElseThrow())
            .order();
    long toNs = later.isEmpty() ? Long.MAX_VALUE : later.get(0).timestampNs();
    List<Step> steps = FormerOrders.steps(money, order, states, toNs);
    steps.addAll(later);
    return Optional.of(
        new Placed(order, OrderName.of(digest), states.size() + later.size(), steps));
  }

  /** Selects the orders whose settlement date is after a day. It reads them in one request. */
  public Set<OrderName> datedAfter(LocalDate day, List<Placed> placed) {
    List<Id> ids = placed.stream().map(one -> money.ids().state(one.payOut(), 1)).toList();
    return money.ledger().findAll(ids).stream()
        .flatMap(first -> first.transfer().stream())
        .map(OrderStateEntered::of)
        .filter(first -> first.settlementDate().filter(day::isBefore).isPresent())
        .map(first -> OrderName.of(first.digest()))
        .collect(Collectors.toSet());
  }

  /** Makes no request, unless the order is approved and was not found placed before. */
  synchronized Optional<Placed> find(PayOutRecords records) {
    if (!records.mayBeFormer()) {
      return records.placed;
    }
    if (!former.containsKey(records)) {
      find(records.payOut).ifPresent(order -> former.put(records, order));
    }
    return Optional.ofNullable(former.get(records));
  }

  /** Whether money has ever moved for an order from an account. */
  public boolean hasOrders(Nostro nostro) {
    return !placed(nostro, 0, Long.MAX_VALUE).isEmpty()
        || query(index -> index.lastTurn(nostro.name())) > 0;
  }

  /**
   * The orders from a nostro account whose money moved in a period, oldest first. Those that were
   * finished more than {@code BankBooks#KEPT} ago may be missing, unless the book is {@link
   * #whole}.
   */
  public List<Placed> placed(Nostro nostro, long fromNs, long toNs) {
    return activeSince(nostro, 0)
        .filter(one -> one.orderedNs() >= fromNs && one.orderedNs() <= toNs)
        .toList();
  }

  /** The orders from an account that were not over before a time, oldest first. */
  public Stream<Placed> activeSince(Nostro nostro, long timestampNs) {
    return catchUp().query(index -> index.activeSince(timestampNs)).stream()
        .filter(
            records ->
                records.placed.isPresent() || (records.mayBeFormer() && records.uses(nostro)))
        .flatMap(records -> find(records).stream())
        .filter(one -> one.isFrom(nostro))
        .sorted(Comparator.comparingLong(Placed::orderedNs));
  }

  /** Orders by which members' money differed from the bank's balance at a time. */
  public List<InFlight> inFlight(Nostro nostro, long atNs) {
    return activeSince(nostro, atNs)
        .filter(order -> order.orderedNs() <= atNs)
        .map(order -> new InFlight(order, order.progressAt(atNs)))
        .filter(order -> order.amount() != 0)
        .toList();
  }

  /** The number of orders that the bank has neither answered nor executed. */
  public int unanswered(Nostro nostro) {
    return (int)
        activeSince(nostro, Long.MAX_VALUE)
            .filter(order -> order.progress().equals(OrderProgress.NEW))
            .count();
  }

  /**
   * The order that an operator means by its name, UETR, pay-out or reference.
   *
   * @throws TallystickException {@code order_ambiguous}
   */
  public Optional<Placed> called(Nostro nostro, String text) {
    return search.called(text, order -> order.isFrom(nostro));
  }

  /** Like {@link #called(Nostro, String)}, among the orders from all accounts. */
  public Optional<Placed> called(String text) {
    return search.called(text, order -> true);
  }

  /** Whether a bank's entry names an order. Costs no request if it does not. */
  public boolean concerns(Nostro nostro, BankEntry entry) {
    return !search.ofEntry(nostro, entry).orders().isEmpty();
  }

  /** The pay-outs whose orders a debit names; empty for a credit. */
  public List<String> debitedBy(Nostro nostro, BankEntry entry) {
    return entry.signed() < 0
        ? search.ofEntry(nostro, entry).orders().stream().map(Placed::payOut).toList()
        : List.of();
  }

  /**
   * The entry with the UETR of the order that it names. MT messages lack it, and it distinguishes
   * the notices and lines of two orders with equal amounts.
   */
  public BankEntry withUetr(Nostro nostro, BankEntry entry) {
    if (!entry.uetr().isEmpty()) {
      return entry;
    }
    OrderSearch.Found found = search.ofEntry(nostro, entry);
    return found.isNamed() && found.orders().size() == 1
        ? entry.withUetr(found.orders().get(0).name().uetr())
        : entry;
  }

  /**
   * Decides what a new entry means for the order that it names; empty if it names none.
   *
   * @param isReturn whether it is a reversal or carries return information
   * @param key of the entry, for the note
   */
  public Optional<OrderEntry> entry(Nostro nostro, BankEntry entry, boolean isReturn, String key) {
    OrderSearch.Found found = search.ofEntry(nostro, entry, isReturn);
    if (found.orders().isEmpty()) {
      return Optional.empty();
    }
    long signed = entry.signed();
    if (found.orders().size() > 1) {
      return Optional.of(
          new OrderEntry("", false, List.of(), signed, "fits several orders", false));
    }
    Placed order = found.orders().get(0);
    Optional<String> doubt = OrderSearch.doubt(nostro, entry, isReturn, order, found.isNamed());
    if (doubt.isPresent()) {
      String remark = doubt.get() + ": " + order.payOut();
      return Optional.of(new OrderEntry(order.payOut(), false, List.of(), signed, remark, false));
    }
    Kind kind = entry.side() == Side.DEBIT ? Kind.DEBIT : Kind.CREDIT;
    return Optional.of(entry(order, new OrderEvent(kind, entry.amount()), key));
  }

  private OrderEntry entry(Placed order, OrderEvent event, String key) {
    Effect effect = OrderRules.decide(order.order().amount(), order.progress(), event);
    return new OrderEntry(
        order.payOut(),
        effect.fits(),
        new OrderRows(money).step(order, effect.next(), key),
        effect.rest(),
        effect.remark().isEmpty() ? "" : effect.remark() + ": " + order.payOut(),
        effect.isAlarm());
  }

  /**
   * States that an open item is an order's debit, or the credit of its return.
   *
   * @param amount of the item in minor units, negative for a debit
   * @throws TallystickException {@code order_does_not_fit}
   */
  public OrderEntry match(Placed order, long amount, String key) {
    OrderEvent event = new OrderEvent(amount < 0 ? Kind.MATCH : Kind.CREDIT, Math.abs(amount));
    OrderEntry entry = entry(order, event, key);
    if (!entry.isPlaced()) {
      throw BankError.ORDER_DOES_NOT_FIT.error(
          entry.remark() + ". Book the item to the member or the network, or match two items");
    }
    return entry;
  }

  /**
   * States that an entry was not the order's, such as a notice that no statement confirms. A refund
   * stays with the member until two people confirm or reject the order.
   *
   * @param amount of the entry in minor units, negative for a debit
   */
  public OrderEntry undo(String payOut, long amount, String key) {
    Kind kind = amount < 0 ? Kind.UNDO_DEBIT : Kind.UNDO_CREDIT;
    return entry(find(payOut).orElseThrow(), OrderEvent.of(kind), key);
  }

  /** Records the bank's answers in this book. */
  public OrderAnswers answers() {
    return new OrderAnswers(money, search);
  }
}
