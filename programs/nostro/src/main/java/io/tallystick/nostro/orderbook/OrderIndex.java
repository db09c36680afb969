package io.tallystick.nostro.orderbook;

import io.tallystick.base.Checks;
import io.tallystick.nostro.event.order.OrderApproved;
import io.tallystick.nostro.event.order.OrderChanged;
import io.tallystick.nostro.event.order.OrderRequested;
import io.tallystick.nostro.event.order.OrderTurnTaken;
import io.tallystick.nostro.event.order.OrderWithdrawn;
import io.tallystick.nostro.event.order.PayOutFileDue;
import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.match.Traces;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.OrderProgress;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderBook.Step;
import io.tallystick.nostro.orderbook.PayOutRecords.Request;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.program.projection.Projection.Definition;
import io.tallystick.program.projection.SnapshotFormat;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The projection of a program's orders. Their records credit {@code control}, whose history is
 * short compared with a nostro account's. Of an old order that the bank has finished, it keeps only
 * traces of the keys, unless it is whole.
 */
final class OrderIndex implements Projection.State {
  private static final Set<Integer> CODES =
      Set.of(
          Codes.BANK_ORDER,
          Codes.BANK_ORDER_REQUEST,
          Codes.BANK_ORDER_STEP,
          Codes.BANK_ORDER_WITHDRAWN,
          Codes.BANK_ORDER_TURN,
          Codes.PAY_OUT_FILE);

  private final boolean isWhole;
  private final Map<String, PayOutRecords> payOuts = new LinkedHashMap<>();
  private final Map<String, PayOutRecords> unfinished = new LinkedHashMap<>();

  /** By the time of their last record. */
  private final NavigableMap<Long, PayOutRecords> finished = new TreeMap<>();

  private final Map<Long, String> byNumber = new HashMap<>();
  private final Map<String, Set<String>> byReference = new HashMap<>();
  private final Map<String, Integer> turns = new TreeMap<>();

  /** Recalls are rare, and may outlast their order's records, so they are never dropped. */
  private final Map<String, RecallHistory> recalls = new LinkedHashMap<>();

  private final List<Settled> recallRows = new ArrayList<>();
  private Traces dropped = Traces.NONE;
  private boolean needsReplay;

  /** The indexes follow from the rows, so a snapshot leaves them out. */
  private record Saved(List<Settled> rows, Map<String, Integer> turns, Traces dropped) {}

  private OrderIndex(boolean isWhole) {
    this.isWhole = isWhole;
  }

  /** Reads nothing yet. */
  static Projection<OrderIndex> projection(MemberMoney money, boolean isWhole) {
    // Card clearing and the currency desk may share control.
    String debited = money.none().debit();
    Feed feed =
        Feed.ofAccount(Ops.CONTROL)
            .where(row -> CODES.contains(row.code()) && row.movement().debit().equals(debited));
    String name = (isWhole ? "all-orders-1/" : "recent-orders-1/") + debited;
    Supplier<OrderIndex> empty = () -> new OrderIndex(isWhole);
    SnapshotFormat<OrderIndex> format =
        KryoFormat.ofParts(Saved.class, index -> Stream.of(index.saved()), OrderIndex::restore);
    return new Projection<>(money.ledger(), Definition.of(name, feed, empty, format));
  }

  private Saved saved() {
    List<Settled> rows =
        Stream.concat(
                payOuts.values().stream().flatMap(records -> records.rows.stream()),
                recallRows.stream())
            .sorted(Comparator.comparingLong(Settled::timestampNs))
            .toList();
    return new Saved(rows, turns, dropped);
  }

  private void restore(Saved saved) {
    saved.rows().forEach(this::apply);
    turns.putAll(saved.turns());
    dropped = saved.dropped();
  }

  @Override
  public void apply(Settled row) {
    RecallChanged.read(row).ifPresentOrElse(step -> recall(step, row), () -> order(row));
  }

  private void recall(RecallChanged step, Settled row) {
    recalls.put(step.payOut(), recalls.getOrDefault(step.payOut(), RecallHistory.NONE).with(step));
    recallRows.add(row);
  }

  private void order(Settled row) {
    switch (row.code()) {
      case Codes.BANK_ORDER_STEP -> {
        OrderChanged changed = OrderChanged.of(row);
        Step step = new Step(row.timestampNs(), changed.progress());
        change(
            changed.payOut(),
            row,
            records -> records.placed = records.placed.map(order -> order.with(step)));
      }
      case Codes.BANK_ORDER_WITHDRAWN ->
          change(OrderWithdrawn.of(row).payOut(), row, records -> records.isWithdrawn = true);
      case Codes.PAY_OUT_FILE -> PayOutFileDue.read(row).ifPresent(due -> fileDue(due, row));
      case Codes.BANK_ORDER_TURN ->
          change(OrderTurnTaken.of(row).payOut(), row, records -> turn(records, row));
      default -> {
        PaymentOrder order =
            row.code() == Codes.BANK_ORDER
                ? OrderApproved.of(row).order()
                : OrderRequested.of(row).order();
        change(order.payOut(), row, records -> request(records, order, row));
      }
    }
  }

  /** An advice ends the requests that were made while its currency had a nostro account. */
  private void fileDue(PayOutFileDue due, Settled row) {
    if (due.isAdvice() && payOuts.containsKey(due.payOut().key())) {
      change(due.payOut().key(), row, records -> records.isWithdrawn = true);
    }
  }

  private void change(String payOut, Settled row, Consumer<PayOutRecords> change) {
    needsReplay |= !payOuts.containsKey(payOut) && dropped.mayHave(Hashes.of(payOut));
    if (!needsReplay) {
      find(payOut).ifPresent(before -> finished.remove(before.changedNs()));
      PayOutRecords records =
          find(payOut).map(PayOutRecords::copy).orElseGet(() -> new PayOutRecords(payOut));
      records.rows.add(row);
      change.accept(records);
      payOuts.put(payOut, records);
      if (records.isFinished()) {
        unfinished.remove(payOut);
        PayOutRecords other = finished.put(records.changedNs(), records);
        Checks.that(other == null, "no two transfers have the same timestamp");
      } else {
        unfinished.put(payOut, records);
      }
    }
  }

  private void turn(PayOutRecords records, Settled row) {
    Id digest = row.data().data128();
    PaymentOrder order = records.requests.get(digest).order();
    List<Step> first = List.of(new Step(row.timestampNs(), OrderProgress.NEW));
    records.placed = Optional.of(new Placed(order, OrderName.of(digest), 1, first));
    turns.put(order.nostro().name(), row.data().data32());
  }

  private void request(PayOutRecords records, PaymentOrder order, Settled row) {
    Id digest = row.data().data128();
    Map<Id, Request> requests = records.requests;
    OptionalLong earlierNs =
        requests.containsKey(digest) ? requests.get(digest).approvedNs() : OptionalLong.empty();
    OptionalLong approvedNs =
        row.code() == Codes.BANK_ORDER ? OptionalLong.of(row.timestampNs()) : earlierNs;
    long run = row.code() == Codes.BANK_ORDER ? OrderRequested.NO_RUN : row.data().data64();
    records.wasInRun |= run != OrderRequested.NO_RUN;
    requests.put(digest, new Request(order, digest, row.timestampNs(), approvedNs, run));
    byNumber.put(OrderName.of(digest).number(), order.payOut());
    // A quote recurs, so it leaves no trace that would recall old orders.
    Stream.concat(keys(order), Stream.of(key(order.endToEndId())))
        .forEach(
            key ->
                byReference.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(order.payOut()));
  }

  private static Stream<String> keys(PaymentOrder order) {
    return Stream.of(order.reference(), order.sentReference()).map(OrderIndex::key);
  }

  /** MT statements may repeat a reference in capitals. */
  private static String key(String reference) {
    return reference.strip().toUpperCase(Locale.ROOT);
  }

  @Override
  public boolean needsReplay() {
    return needsReplay;
  }

  @Override
  public void shorten(long cursorNs) {
    if (isWhole) {
      return;
    }
    long beforeNs = cursorNs - BankBooks.KEPT.toNanos();
    Collection<PayOutRecords> old = finished.headMap(beforeNs).values();
    dropped = dropped.with(old.stream().flatMapToLong(OrderIndex::traces));
    old.forEach(records -> payOuts.remove(records.payOut));
    old.clear();
    byNumber.values().retainAll(payOuts.keySet());
    byReference.values().forEach(some -> some.retainAll(payOuts.keySet()));
    byReference.values().removeIf(Set::isEmpty);
  }

  private static LongStream traces(PayOutRecords records) {
    Stream<String> references =
        records.requests.values().stream().flatMap(request -> keys(request.order()));
    return LongStream.concat(
        Stream.concat(Stream.of(records.payOut), references).mapToLong(Hashes::of),
        records.requests.keySet().stream().mapToLong(digest -> OrderName.of(digest).number()));
  }

  /** Among the pay-outs in memory, which include all that are not finished. */
  List<PayOutRecords> select(Predicate<PayOutRecords> test) {
    return payOuts.values().stream().filter(test).toList();
  }

  /** Those that are not finished, or have changed since a time. */
  List<PayOutRecords> activeSince(long timestampNs) {
    List<PayOutRecords> active = new ArrayList<>(unfinished.values());
    active.addAll(finished.tailMap(timestampNs).values());
    return active;
  }

  Optional<PayOutRecords> find(String payOut) {
    return Optional.ofNullable(payOuts.get(payOut));
  }

  Optional<String> numbered(long number) {
    return Optional.ofNullable(byNumber.get(number));
  }

  List<String> withReference(String reference) {
    return List.copyOf(byReference.getOrDefault(key(reference), Set.of()));
  }

  /** Whether a dropped order may have this number. */
  boolean mayLack(long number) {
    return dropped.mayHave(number);
  }

  /** Whether a dropped order may have this reference. */
  boolean mayLack(String reference) {
    return dropped.mayHave(Hashes.of(key(reference)));
  }

  /** A copy, by pay-out. */
  Map<String, RecallHistory> recalls() {
    return new LinkedHashMap<>(recalls);
  }

  boolean hasNoOrders() {
    return payOuts.isEmpty() && turns.isEmpty();
  }

  int lastTurn(String nostro) {
    return turns.getOrDefault(nostro, 0);
  }
}
