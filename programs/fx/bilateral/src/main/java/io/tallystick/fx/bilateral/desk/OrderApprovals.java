package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.RunBook;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.event.order.OrderRequested;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds how far the approval of each payable's order is, by itself or in a payment run. An approval
 * covers only the order's digest, so an order that changes is unrequested again. It reads each
 * request once.
 */
public final class OrderApprovals {
  private final BilateralDesk desk;
  private final MemberMoney money;
  private final OrderRequests requests;
  private final Map<String, Deque<RunBook.Run>> runsByDigest = new HashMap<>();
  private final Map<RunEvent.Approved, RunRequest.State> states = new HashMap<>();
  private final Map<RunEvent.Approved, Boolean> payingRuns = new HashMap<>();
  private final Lazy<Set<Id>> waitingAlone = new Lazy<>(this::readWaiting);

  public enum Stage {
    UNREQUESTED,
    WAITING,
    /**
     * Declined, expired, left out of a run by its requester, or a further attempt whose request was
     * never signed. Only a person requests it again.
     */
    DECLINED,
    APPROVED,
    WITHDRAWN
  }

  public OrderApprovals(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.money = money;
    this.requests = new OrderRequests(money);
    OrderBook.of(money).catchUp();
    desk.settlements()
        .runs()
        .all()
        .forEach(run -> run.orders().forEach(digest -> runsOf(digest).addFirst(run)));
  }

  /** Newest first. */
  private Deque<RunBook.Run> runsOf(String digest) {
    return runsByDigest.computeIfAbsent(digest, any -> new ArrayDeque<>(1));
  }

  /** By the tables in force; empty if they lack the nostro account or the instruction. */
  Optional<PaymentOrder> order(Payable payable) {
    PayOut payOut = payable.payOut();
    Timetable timetable = desk.timetable();
    return timetable
        .nostro(payOut.currency())
        .flatMap(
            nostro ->
                timetable
                    .banks()
                    .findInstruction(payOut.member(), payOut.currency())
                    .map(payee -> payOut.order(payable.leg().amount().scale(), payee, nostro)));
  }

  public Stage of(Payable payable) {
    return order(payable).map(order -> stage(payable, order)).orElse(Stage.UNREQUESTED);
  }

  private Stage stage(Payable payable, PaymentOrder order) {
    return requests
        .recordedStage(order)
        .map(
            recorded ->
                switch (recorded) {
                  case APPROVED -> Stage.APPROVED;
                  case WITHDRAWN -> Stage.WITHDRAWN;
                  case AWAITING_APPROVAL, NOT_APPROVED -> ofRequested(order);
                })
        .orElseGet(() -> ofUnrecorded(payable, order));
  }

  /**
   * A person's request is recorded only after it is signed. Only a person begins a further attempt,
   * so a server that requested it would let that person approve it.
   */
  private Stage ofUnrecorded(Payable payable, PaymentOrder order) {
    boolean isBegun = payable.leg().orders().attempt() > 1 && !wasRequested(payable);
    return isBegun || run(order).isPresent() || waitsAlone(order)
        ? ofRequested(order)
        : Stage.UNREQUESTED;
  }

  private Stage ofRequested(PaymentOrder order) {
    return switch (run(order).map(this::state).orElse(RunRequest.State.ENDED)) {
      case APPROVED -> Stage.APPROVED;
      case UNSENT, WAITING -> Stage.WAITING;
      case UNSIGNED, ENDED -> waitsAlone(order) ? Stage.WAITING : Stage.DECLINED;
    };
  }

  private boolean waitsAlone(PaymentOrder order) {
    return waitingAlone.get().contains(OrderNote.digest(order));
  }

  private Set<Id> readWaiting() {
    return desk.ledger().awaitingApproval().stream()
        .map(row -> row.data().data128())
        .collect(Collectors.toSet());
  }

  /** The latest run that has the order, other than an unsigned one. */
  private Optional<RunBook.Run> run(PaymentOrder order) {
    return runsOf(KeyedIds.hex(OrderNote.digest(order))).stream()
        .filter(run -> state(run) != RunRequest.State.UNSIGNED)
        .findFirst();
  }

  RunRequest.State state(RunBook.Run run) {
    return states.computeIfAbsent(
        run.terms(), any -> new RunRequest(run, money).state(desk.clock().instant()));
  }

  /** The minor units that the run of the payable's order may take from later orders. */
  long shortfall(Payable payable) {
    return order(payable)
        .flatMap(this::run)
        .filter(run -> state(run) != RunRequest.State.ENDED)
        .map(run -> run.terms().shortfall())
        .orElse(0L);
  }

  /** Whether the latest run that has the payable's order was declined. */
  public boolean isDeclinedInRun(Payable payable) {
    return of(payable) == Stage.DECLINED
        && order(payable)
            .flatMap(this::run)
            .filter(run -> new RunRequest(run, money).atControl() == RequestState.DECLINED)
            .isPresent();
  }

  /**
   * Whether the payable's current attempt was ever requested, with whichever amount and
   * instruction.
   */
  public boolean wasRequested(Payable payable) {
    return requests.wasRequested(payable.payOut().key());
  }

  /** The one run of a currency and value date that waits for approval, and still has an order. */
  public Optional<RunBook.Run> waitingRun(String currency, LocalDate valueDate) {
    return desk.settlements()
        .runs()
        .latest(currency, valueDate)
        .filter(
            run -> state(run) == RunRequest.State.UNSENT || state(run) == RunRequest.State.WAITING)
        .filter(run -> payingRuns.computeIfAbsent(run.terms(), any -> paysAnything(run)));
  }

  private boolean paysAnything(RunBook.Run run) {
    Set<String> digests = Set.copyOf(run.orders());
    return desk.orders().open().stream()
        .filter(one -> one.fixing().valueDate().equals(run.terms().valueDate()))
        .flatMap(one -> order(one).stream())
        .anyMatch(order -> digests.contains(KeyedIds.hex(OrderNote.digest(order))));
  }

  /** The run of a currency and value date that a person has begun, but not signed. */
  Optional<RunBook.Run> unsignedRun(String currency, LocalDate valueDate) {
    return desk.settlements()
        .runs()
        .latest(currency, valueDate)
        .filter(run -> state(run) == RunRequest.State.UNSIGNED);
  }

  /**
   * Records that these orders were requested, if a person has signed their run. The run leaves the
   * book after some days, and a declined order must stay declined.
   */
  void recordSigned(List<Payable> payables) {
    List<Posting> rows = new ArrayList<>();
    for (Payable payable : payables) {
      order(payable)
          .ifPresent(
              order ->
                  run(order)
                      .map(run -> RunRequest.tag(run.terms()))
                      .ifPresent(tag -> rows.add(requested(order, tag, "run/" + tag))));
    }
    if (!rows.isEmpty()) {
      requests.recordAll(rows);
    }
  }

  Posting requested(PaymentOrder order, long tag, String key) {
    return new OrderRequested(order).inRun(money.ids(), money.none(), tag, key);
  }

  boolean isUnrecorded(Payable payable) {
    return order(payable).filter(order -> requests.recordedStage(order).isEmpty()).isPresent();
  }

  /** Gives each of these orders whose run is approved the record that its booking requires. */
  public void record(List<Payable> payables) {
    recordSigned(payables.stream().filter(this::isUnrecorded).toList());
    List<PaymentOrder> approved = new ArrayList<>();
    for (Payable payable : payables) {
      order(payable)
          .filter(
              order ->
                  requests
                          .recordedStage(order)
                          .equals(Optional.of(OrderRequests.Stage.AWAITING_APPROVAL))
                      && ofRequested(order) == Stage.APPROVED)
          .ifPresent(
              order ->
                  approved.add(
                      order.quoting(
                          desk.orders().quotes(payable).stream().findFirst().orElse(""))));
    }
    requests.recordApproved(approved);
  }
}
