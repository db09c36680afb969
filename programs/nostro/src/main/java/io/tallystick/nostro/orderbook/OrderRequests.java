package io.tallystick.nostro.orderbook;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.order.FurtherPayOutStated;
import io.tallystick.nostro.event.order.OrderRequested;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.PayOutRecords.Request;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.treasury.PossibleDuplicate;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Orders before their money moves. An order starts as a transfer of 0 whose note two people
 * approve; then it is either paid or withdrawn.
 */
public final class OrderRequests {

  /** Older approvals are not paid automatically; repeating the command still pays them. */
  private static final Duration VALID = Duration.ofDays(7);

  private static final long DAY_NS = Duration.ofDays(1).toNanos();

  /** Of the 256 rows that can wait at {@code control}, servers leave a quarter to people. */
  private static final int ROWS_OF_SERVERS_MAX = 192;

  private final Ledger ledger;
  private final MemberMoney money;
  private final OrderRows rows;
  private final OrderBook orders;

  /**
   * A pay-out whose money has not moved.
   *
   * @param order as it was last requested
   * @param isDue whether a server tries to pay it
   * @param run the tag of the payment run whose approval it awaits; 0 for none
   */
  public record Unpaid(
      PaymentOrder order, OrderName name, Stage stage, long requestedNs, boolean isDue, long run) {
    /** Whether it can be booked without a new request. No other order reserves money. */
    public boolean isLive() {
      return isDue || stage == Stage.AWAITING_APPROVAL;
    }

    /** Whether its approval is too old for a server. A run's orders stay approved. */
    public boolean hasLapsed() {
      return stage == Stage.APPROVED && !isDue && run == OrderRequested.NO_RUN;
    }

    private Unpaid in(Stage other) {
      return new Unpaid(order, name, other, requestedNs, /* isDue= */ false, run);
    }

    boolean isCalled(String text) {
      return name.isNamedBy(text.toUpperCase(Locale.ROOT))
          || order.payOut().equals(text)
          || order.reference().equals(text);
    }
  }

  public enum Stage {
    AWAITING_APPROVAL,
    /** Its request was declined or refused, or has expired. Only {@link #standing} reports it. */
    NOT_APPROVED,
    APPROVED,
    WITHDRAWN;

    /** As commands print it. */
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public OrderRequests(MemberMoney money) {
    this(money, OrderBook.of(money));
  }

  OrderRequests(MemberMoney money, OrderBook orders) {
    this.orders = orders;
    this.ledger = money.ledger();
    this.money = money;
    this.rows = new OrderRows(money);
  }

  /**
   * Requests approval of an order unless it is approved. Not required if {@code control} never had
   * a policy.
   *
   * @return whether the money may move
   */
  public boolean isApproved(PaymentOrder order, Evidence evidence) {
    try {
      if (Approvals.request(money, List.of(rows.order(order)), withDoubt(evidence, order))) {
        return true;
      }
    } catch (TallystickException e) {
      // The account control remembers an ended request whose record a crash or a recovery has lost.
      // Without a record, no list or task would show the pay-out.
      boolean hasEnded = e.is(ProgramError.REQUEST_DECLINED) || e.is(ProgramError.APPROVAL_EXPIRED);
      if (hasEnded && !isRecorded(order)) {
        record(order);
      }
      throw e;
    }
    record(order);
    return false;
  }

  /** The doubt is read from the ledger, so every repeat of the request has the same. */
  private Evidence withDoubt(Evidence evidence, PaymentOrder order) {
    return ledger
        .find(FurtherPayOutStated.id(money.ids(), PayOut.of(order)))
        .flatMap(FurtherPayOutStated::read)
        .map(further -> evidence.and(new PossibleDuplicate(further.equal()).warning()))
        .orElse(evidence);
  }

  /**
   * Refuses a server's new request while {@code control} is nearly full.
   *
   * @throws TallystickException {@code approvals_waiting}
   */
  public void requireRoom(PaymentOrder order) {
    if (!isRecorded(order) && ledger.awaitingApproval().size() >= ROWS_OF_SERVERS_MAX) {
      throw ProgramError.APPROVALS_WAITING.error(
          "its order is requested as soon as fewer requests wait for approval");
    }
  }

  public boolean wasRequested(String payOut) {
    return orders.query(index -> index.find(payOut)).isPresent();
  }

  /** The stage of exactly this order by the ledger's records; empty if it was never requested. */
  public Optional<Stage> recordedStage(PaymentOrder order) {
    Optional<PayOutRecords> found = orders.query(index -> index.find(order.payOut()));
    return found.filter(records -> records.isWithdrawn).isPresent()
        ? Optional.of(Stage.WITHDRAWN)
        : found
            .map(records -> records.requests.get(rows.digest(order)))
            .map(one -> one.approvedNs().isPresent() ? Stage.APPROVED : Stage.AWAITING_APPROVAL);
  }

  /** Records orders whose digests two people have approved together, as a payment run. */
  public void recordApproved(List<PaymentOrder> approved) {
    recordAll(approved.stream().map(rows::order).toList());
  }

  /** Submits records of orders, each by itself. */
  public void recordAll(List<Posting> records) {
    for (Body body : Body.of(records.stream().map(List::of).toList())) {
      for (RowResult result : ledger.submit(body.rows()).join()) {
        Approvals.outcome(List.of(result), "the payment order");
      }
    }
    orders.catchUp();
  }

  private boolean isRecorded(PaymentOrder order) {
    return orders
        .catchUp()
        .query(index -> index.find(order.payOut()))
        .filter(records -> records.requests.containsKey(rows.digest(order)))
        .isPresent();
  }

  private void record(PaymentOrder order) {
    Approvals.record(money, rows.request(order, ledger.newestNs() / DAY_NS), "the payment order");
  }

  /**
   * The rows that place an approved order, to be linked with its money. They fail if it was
   * withdrawn, or if any order from its account was placed since this call.
   *
   * @param writer distinguishes two programs that place the same order
   * @param settlementDate empty if the order is dated by its booking
   */
  public List<Posting> placing(
      PaymentOrder order, long writer, Optional<LocalDate> settlementDate) {
    int last = orders.catchUp().query(index -> index.lastTurn(order.nostro().name()));
    return List.of(rows.turn(order, last + 1, writer), rows.first(order, settlementDate));
  }

  /** The row of a {@linkplain #withdraw withdrawal}, for a chain of the program's own. */
  public Posting withdrawal(String payOut, String who) {
    return rows.withdrawal(payOut, who);
  }

  /** The requested pay-outs that were withdrawn after a time, in nanoseconds since 1970. */
  public List<PayOut> withdrawnAfter(long timestampNs) {
    return orders
        .catchUp()
        .query(index -> index.select(one -> one.isWithdrawnAfter(timestampNs)))
        .stream()
        .flatMap(records -> records.requests.values().stream())
        .map(request -> PayOut.of(request.order()))
        .toList();
  }

  public boolean isWithdrawn(String payOut) {
    return ledger
        .find(money.ids().state(payOut, 1))
        .filter(first -> first.code() == Codes.BANK_ORDER_WITHDRAWN)
        .isPresent();
  }

  /** Pay-outs whose money has not moved, oldest first; one for each amount that was requested. */
  public List<Unpaid> unpaid() {
    return unpaidSince(validFromNs());
  }

  private long validFromNs() {
    return ledger.newestNs() - VALID.toNanos();
  }

  /** Leaves out those that were last requested before a time, and never approved. */
  private List<Unpaid> unpaidSince(long requestedFromNs) {
    List<PayOutRecords> unplaced =
        orders
            .catchUp()
            .query(index -> index.select(one -> one.placed.isEmpty() && !one.isAdvised()));
    long validFromNs = validFromNs();
    List<Unpaid> all = new ArrayList<>();
    for (PayOutRecords records : unplaced) {
      if (orders.find(records).isEmpty()) {
        Map<Long, List<Request>> byAmount =
            records.requests.values().stream()
                .collect(Collectors.groupingBy(request -> request.order().amount()));
        byAmount.values().forEach(requests -> all.add(unpaid(records, requests, validFromNs)));
      }
    }
    all.removeIf(
        one -> one.stage() == Stage.AWAITING_APPROVAL && one.requestedNs() < requestedFromNs);
    ForgottenOrders forgotten = orders.forgotten();
    if (!all.isEmpty() && forgotten.payOuts().read().isPresent()) {
      all.removeIf(one -> forgotten.payOuts().isEnded(forgotten.terms(one.order())));
    }
    all.sort(Comparator.comparingLong(Unpaid::requestedNs));
    return all;
  }

  /** Like {@link #unpaid}, but it also checks which requests still wait at {@code control}. */
  public List<Unpaid> standing() {
    return standingSince(validFromNs());
  }

  /** The same for a program whose pay-outs stay owed, however long ago their request has ended. */
  public List<Unpaid> standingOfAnyAge() {
    return standingSince(0);
  }

  private List<Unpaid> standingSince(long requestedFromNs) {
    List<Unpaid> before = unpaidSince(requestedFromNs);
    Set<Unpaid> ended =
        before.stream()
            .filter(one -> one.stage() == Stage.AWAITING_APPROVAL)
            .collect(Collectors.toCollection(HashSet::new));
    if (ended.isEmpty()) {
      return before;
    }
    List<WaitingRow> atControl = ledger.awaitingApproval();
    Set<Id> waiting =
        atControl.stream()
            .filter(row -> row.code() == Codes.BANK_ORDER)
            .map(row -> row.data().data128())
            .collect(Collectors.toSet());
    ended.removeIf(one -> waiting.contains(rows.digest(one.order())));
    Map<Long, Stage> ofRuns = new HashMap<>(Map.of(OrderRequested.NO_RUN, Stage.NOT_APPROVED));
    ended.forEach(one -> ofRuns.computeIfAbsent(one.run, run -> stageOfRun(run, atControl)));
    // Read again, so that an order which was approved or requested meanwhile does not look ended.
    return unpaidSince(requestedFromNs).stream()
        .map(one -> ended.contains(one) ? one.in(ofRuns.get(one.run)) : one)
        .toList();
  }

  private Stage stageOfRun(long tag, List<WaitingRow> atControl) {
    if (atControl.stream().anyMatch(row -> row.data().data64() == tag)) {
      return Stage.AWAITING_APPROVAL;
    }
    return ledger.find(money.ids().run(tag)).filter(row -> row.data().data64() == tag).isPresent()
        ? Stage.APPROVED
        : Stage.NOT_APPROVED;
  }

  /** The pay-outs whose request was declined or has expired. */
  public Set<PayOut> notApproved() {
    return standing().stream()
        .filter(one -> one.stage() == Stage.NOT_APPROVED && !one.isLive())
        .map(one -> PayOut.of(one.order()))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Unpaid unpaid(PayOutRecords records, List<Request> requests, long validFromNs) {
    Request last =
        requests.stream().max(Comparator.comparingLong(Request::requestedNs)).orElseThrow();
    OrderName name = OrderName.of(last.digest());
    if (records.isWithdrawn) {
      return new Unpaid(
          last.order(), name, Stage.WITHDRAWN, last.requestedNs(), /* isDue= */ false, last.run());
    }
    Stage stage = last.approvedNs().isPresent() ? Stage.APPROVED : Stage.AWAITING_APPROVAL;
    boolean isDue =
        requests.stream().anyMatch(one -> one.approvedNs().orElse(Long.MIN_VALUE) >= validFromNs);
    return new Unpaid(last.order(), name, stage, last.requestedNs(), isDue, last.run());
  }

  /**
   * The unpaid pay-out that an operator means by its name, key or reference.
   *
   * @throws TallystickException {@code order_not_found}, {@code order_ambiguous}
   */
  public String called(String text) {
    List<String> payOuts =
        unpaid().stream()
            .filter(one -> one.isCalled(text))
            .map(one -> one.order().payOut())
            .distinct()
            .toList();
    if (payOuts.size() > 1) {
      throw OrderSearch.ambiguous(text, payOuts);
    }
    if (payOuts.isEmpty()) {
      throw ProgramError.ORDER_NOT_FOUND.error(
          "no unpaid order is named %s: bank order list lists them. Once an order is sent, only the bank can stop it"
              .formatted(text));
    }
    return payOuts.get(0);
  }

  /**
   * Ends a pay-out whose money has not moved, for good.
   *
   * @throws TallystickException {@code order_sent}
   */
  public PaymentOutcome withdraw(String payOut, String who) {
    return withdraw(payOut, who, List.of());
  }

  /** The same, linked to the program's own rows. */
  public PaymentOutcome withdraw(String payOut, String who, List<Posting> following) {
    List<Posting> chain = new ArrayList<>(following);
    chain.add(0, rows.withdrawal(payOut, who));
    List<RowResult> results = ledger.submit(Ops.chain(chain)).join();
    if (results.get(0).isTakenOtherwise()) {
      throw BankError.ORDER_SENT.error(
          "the order " + payOut + " was just paid: only the bank can stop it now");
    }
    return Approvals.outcome(results, "the withdrawal");
  }
}
