package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.RunBook;
import io.tallystick.fx.bilateral.desk.OrderApprovals.Stage;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.load.PaymentTimes;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.event.order.OrderRequested;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Requests payment runs. A run is listed in a step of the desk, so at most one waits for a currency
 * and value date, whichever processes request it. Its approval books nothing: each order is checked
 * and booked by itself.
 *
 * <p>Listing and request are signed separately, and {@code control} bars only the key of the
 * request from approving. So a person's run is submitted only by the call that has listed it. Until
 * then it changes no payable, and only postpones the schedule's run until it lapses.
 */
public final class PaymentRuns {
  /** The records of this many orders fit into one step. The rest makes a further run. */
  private static final int ORDERS_MAX = 1_500;

  private static final int DIGESTS_OF_NOTE = 20;

  private final BilateralDesk desk;
  private final MemberMoney money;

  private record Group(String currency, LocalDate valueDate) {
    static Group of(Payable payable) {
      return new Group(payable.leg().currency(), payable.fixing().valueDate());
    }
  }

  /**
   * A person's step.
   *
   * @param run to be submitted after the rows: a new one, or the one that waits
   * @param payables of a new run
   */
  private record Plan(List<Posting> rows, Optional<RunBook.Run> run, List<Payable> payables) {}

  public PaymentRuns(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.money = money;
  }

  /** The open payables that nothing holds before their booking, earliest value date first. */
  public List<Payable> unheld() {
    return unheld(any -> true);
  }

  private List<Payable> unheld(Predicate<Payable> isWanted) {
    PaymentRules rules = desk.paymentRules();
    return desk.orders().open().stream()
        .filter(isWanted)
        .filter(one -> desk.timetable().nostro(one.leg().currency()).isPresent())
        .filter(one -> rules.beforeRequest(one.fixing(), one.leg()).isEmpty())
        .toList();
  }

  /**
   * Requests the runs whose time has come. While {@code control} is full, they stay listed, and a
   * later call requests them. Unsigned runs lapse here.
   *
   * @param unheld only selects the currencies and dates, so it may be outdated
   */
  public void requestDue(List<PayOut> unheld) {
    OrderApprovals before = new OrderApprovals(desk, money);
    List<Payable> payables =
        unheld.stream().flatMap(one -> desk.orders().find(one).stream()).toList();
    // A command may have ended between its request and these records.
    before.recordSigned(payables.stream().filter(before::isUnrecorded).toList());
    for (Group group : payables.stream().map(Group::of).distinct().toList()) {
      if (lapseIfOverdue(group, before).isPresent()) {
        desk.take(
            "lapse of a payment run",
            key -> lapseIfOverdue(group, new OrderApprovals(desk, money)).stream().toList());
      }
    }
    payables.stream()
        .filter(one -> Set.of(Stage.UNREQUESTED, Stage.WAITING).contains(before.of(one)))
        .map(Group::of)
        .distinct()
        .forEach(group -> requestDue(group, before));
  }

  private Optional<Posting> lapseIfOverdue(Group group, OrderApprovals approvals) {
    return unsigned(group, approvals)
        .filter(request -> request.isOverdue(desk.clock().instant()))
        .map(RunRequest::lapse);
  }

  private Optional<RunRequest> unsigned(Group group, OrderApprovals approvals) {
    return approvals
        .unsignedRun(group.currency, group.valueDate)
        .map(run -> new RunRequest(run, money));
  }

  private void requestDue(Group group, OrderApprovals before) {
    boolean isListed =
        before.waitingRun(group.currency, group.valueDate).isEmpty()
            && desk.take("payment run", key -> planDue(group, key));
    OrderApprovals approvals = isListed ? new OrderApprovals(desk, money) : before;
    latest(group)
        .filter(run -> approvals.state(run) == RunRequest.State.UNSENT)
        .ifPresent(this::submitIfRoom);
  }

  private void submitIfRoom(RunBook.Run run) {
    try {
      new RunRequest(run, money).submit();
    } catch (TallystickException | CompletionException e) {
      Throwable failure = e instanceof CompletionException ? e.getCause() : e;
      if (!(failure instanceof TallystickException cause
          && cause.is(ProgramError.APPROVALS_WAITING))) {
        throw e;
      }
    }
  }

  private List<Posting> planDue(Group group, String key) {
    OrderApprovals approvals = new OrderApprovals(desk, money);
    if (approvals.waitingRun(group.currency, group.valueDate).isPresent()
        || unsigned(group, approvals).isPresent()) {
      return List.of();
    }
    List<Payable> ready = ready(group, approvals, Set.of(Stage.UNREQUESTED));
    if (ready.isEmpty() || !isTime(group, ready)) {
      return List.of();
    }
    RunBook.Run run = run(group, ready, approvals, /* isScheduled= */ true);
    List<Posting> rows = listing(run, key);
    long tag = RunRequest.tag(run.terms());
    ready.forEach(
        one -> rows.add(approvals.requested(approvals.order(one).orElseThrow(), tag, key)));
    return rows;
  }

  /** Each set time allows one run, also if no server was running at that time. */
  private boolean isTime(Group group, List<Payable> ready) {
    PaymentTimes times = desk.timetable().ownBank().paymentTimes().get(group.currency);
    Instant last =
        latest(group)
            .filter(run -> run.orders().size() < ORDERS_MAX)
            .map(RunBook.Run::listedAt)
            .orElse(Instant.MIN);
    return times.runs().isEmpty()
        || times
            .lastRun(desk.clock().instant())
            .filter(last::isBefore)
            .filter(
                time -> ready.stream().anyMatch(one -> !one.fixing().terms().dueAt().isAfter(time)))
            .isPresent();
  }

  /**
   * Requests a run for an operator. A repeat changes nothing.
   *
   * @param without payables that wait until a person requests them again
   * @param isAgain whether to include those that were declined, have expired, or were left out
   * @throws TallystickException {@code run_waiting}, {@code run_lapsed}, {@code request_declined},
   *     {@code nothing_open}
   */
  public PaymentOutcome request(
      String currency, LocalDate valueDate, Set<FixingName> without, boolean isAgain) {
    desk.ledger().requirePayOutsAllowed();
    Group group = new Group(currency, valueDate);
    Set<Stage> stages =
        isAgain ? Set.of(Stage.UNREQUESTED, Stage.DECLINED) : Set.of(Stage.UNREQUESTED);
    AtomicReference<Plan> plan = new AtomicReference<>();
    desk.take(
        "payment run",
        key -> {
          plan.set(plan(group, without, stages, key));
          return plan.get().rows;
        });
    if (plan.get().run.isPresent()) {
      boolean isApproved = new RunRequest(plan.get().run.get(), money).submit();
      new OrderApprovals(desk, money).recordSigned(plan.get().payables);
      return isApproved ? PaymentOutcome.DONE : PaymentOutcome.WAITING;
    }
    OrderApprovals approvals = new OrderApprovals(desk, money);
    if (ready(group, approvals, Set.of(Stage.DECLINED)).stream()
        .anyMatch(one -> !without.contains(one.fixing().name()))) {
      throw ProgramError.REQUEST_DECLINED.error(
          "the remaining payables were declined, have expired, or were left out. To request them again, add --again");
    }
    if (latest(group).filter(run -> approvals.state(run) == RunRequest.State.APPROVED).isEmpty()) {
      throw DeskError.NOTHING_OPEN.error(
          "no payable in %s of %s is ready for a payment run: see fx fixing list"
              .formatted(currency, valueDate));
    }
    return PaymentOutcome.DONE_BEFORE;
  }

  private Plan plan(Group group, Set<FixingName> without, Set<Stage> stages, String key) {
    OrderApprovals approvals = new OrderApprovals(desk, money);
    List<Posting> rows = new ArrayList<>();
    without.forEach(name -> leavingOut(name, group, approvals, key).ifPresent(rows::add));
    List<Payable> ready =
        ready(group, approvals, stages).stream()
            .filter(one -> !without.contains(one.fixing().name()))
            .toList();
    Optional<RunBook.Run> waiting = approvals.waitingRun(group.currency, group.valueDate);
    if (waiting.isPresent() && !ready.isEmpty()) {
      throw DeskError.RUN_WAITING.error(
          "the payment run %s waits: have it approved or declined, then request the other payables"
              .formatted(waiting.get().terms().name()));
    }
    if (ready.isEmpty()) {
      return new Plan(rows, waiting, ready);
    }
    unsigned(group, approvals).map(RunRequest::lapse).ifPresent(rows::add);
    RunBook.Run run = run(group, ready, approvals, /* isScheduled= */ false);
    rows.addAll(listing(run, key));
    return new Plan(rows, Optional.of(run), ready);
  }

  /** A request that no run has counts as declined, so the server does not make it either. */
  private Optional<Posting> leavingOut(
      FixingName name, Group group, OrderApprovals approvals, String key) {
    Fixing fixing = desk.decisions().live(name);
    Payable payable = new Payable(fixing, Decisions.leg(fixing, group.currency));
    if (!payable.leg().isPayable() || !payable.leg().isOpen() || !Group.of(payable).equals(group)) {
      throw DeskError.NOTHING_OPEN.error(
          "%s has no open payable in %s of %s".formatted(name, group.currency, group.valueDate));
    }
    Stage stage = approvals.of(payable);
    if (stage == Stage.WAITING || stage == Stage.APPROVED) {
      throw DeskError.PAYABLE_CHANGED.error(
          "%s is already requested, and cannot be left out. To stop its order, run fx bank order withdraw %s"
              .formatted(name, payable.payOut().key()));
    }
    return approvals
        .order(payable)
        .filter(order -> stage == Stage.UNREQUESTED)
        .map(order -> approvals.requested(order, OrderRequested.NO_RUN, key));
  }

  private List<Payable> ready(Group group, OrderApprovals approvals, Set<Stage> stages) {
    RecoveryHolds recovery = new RecoveryHolds(desk, money);
    return unheld(one -> Group.of(one).equals(group)).stream()
        .filter(one -> approvals.order(one).isPresent())
        .filter(one -> stages.contains(approvals.of(one)) && recovery.of(one).isEmpty())
        .limit(ORDERS_MAX)
        .toList();
  }

  private RunBook.Run run(
      Group group, List<Payable> payables, OrderApprovals approvals, boolean isScheduled) {
    List<String> digests =
        payables.stream()
            .map(one -> KeyedIds.hex(OrderNote.digest(approvals.order(one).orElseThrow())))
            .toList();
    Timetable timetable = desk.timetable();
    Instant now = desk.clock().instant();
    LocalDate day = timetable.paymentDate(group.currency, group.valueDate, now);
    Outlook outlook = new Outlook(desk, money);
    long shortfall =
        outlook
            .projection()
            .shortfall(payables.stream().map(one -> outlook.of(one).payment()).toList());
    RunEvent.Approved terms =
        new RunEvent.Approved(
            group.valueDate,
            desk.settlements().runs().nextNumber(group.currency, group.valueDate),
            payables.stream().map(one -> one.leg().open()).reduce(Amount::plus).orElseThrow(),
            digests.size(),
            timetable.tables().cutOffs().get(group.currency).on(day),
            RunRequest.digest(digests),
            shortfall);
    List<String> remarks = new ArrayList<>(List.of(Evidence.summary(terms.text())));
    if (shortfall > 0) {
      remarks.add(
          "Warning: it uses %s of the cash of orders that have left for later dates. Those lack it until the account is funded."
              .formatted(terms.total().with(shortfall).text()));
    }
    remarks.addAll(RunRemarks.of(desk, money, approvals, payables));
    return new RunBook.Run(terms, digests, remarks, now, isScheduled);
  }

  private static List<Posting> listing(RunBook.Run run, String key) {
    BiFunction<List<String>, List<String>, Posting> part =
        (orders, remarks) ->
            new RunEvent.Listed(run.terms(), run.listedAt(), orders, remarks, run.isScheduled())
                .posting(key);
    List<String> digests = run.orders();
    List<Posting> rows = new ArrayList<>();
    for (int from = 0; from < digests.size(); from += DIGESTS_OF_NOTE) {
      int to = Math.min(digests.size(), from + DIGESTS_OF_NOTE);
      rows.add(part.apply(digests.subList(from, to), List.of()));
    }
    run.remarks().forEach(remark -> rows.add(part.apply(List.of(), List.of(remark))));
    return rows;
  }

  private Optional<RunBook.Run> latest(Group group) {
    return desk.settlements().runs().latest(group.currency, group.valueDate);
  }
}
