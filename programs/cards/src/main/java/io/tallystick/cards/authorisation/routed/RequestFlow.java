package io.tallystick.cards.authorisation.routed;

import static io.tallystick.cards.authorisation.routed.RequestState.CHECK_LIMIT;
import static io.tallystick.cards.authorisation.routed.RequestState.DONE;
import static io.tallystick.cards.authorisation.routed.RequestState.FORWARD;
import static io.tallystick.cards.authorisation.routed.RequestState.INCREMENT;
import static io.tallystick.cards.authorisation.routed.RequestState.NEW;
import static io.tallystick.cards.authorisation.routed.RequestState.READ;
import static io.tallystick.cards.authorisation.routed.RequestState.RECORD;
import static io.tallystick.cards.authorisation.routed.RequestState.REFUSE;
import static io.tallystick.cards.authorisation.routed.RequestState.REPEAT;
import static io.tallystick.cards.authorisation.routed.RequestState.RESERVE;
import static io.tallystick.cards.authorisation.routed.RequestState.RESPOND;
import static io.tallystick.cards.authorisation.routed.RequestState.TURN_AWAY;
import static io.tallystick.cards.authorisation.routed.RequestState.UNROUTED;
import static io.tallystick.cards.authorisation.routed.RequestState.WAIT;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.base.Checks;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.authorisation.routed.log.StepPlan;
import io.tallystick.cards.scheme.card.ApprovedCopies;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides one copy of a request or an increment, as a state machine: see {@link #TABLE}.
 *
 * <p>Far below {@code stop_at}, a first request passes NEW, RESERVE, FORWARD, RECORD and RESPOND,
 * which costs two chains and no read. A write that another writer has overtaken leads to a new
 * read, and {@link StepWriter} limits the reads. One action runs at a time, on any thread.
 */
final class RequestFlow {
  private static final int INCREMENT_WAITS = 10;

  /** Beyond it an approval is kept for good, so that repeats cannot make a log grow. */
  private static final int COPIES_MAX = 16;

  private record Row(
      Function<RequestFlow, CompletableFuture<RequestState>> action, Set<RequestState> next) {}

  /** Each state, its action, and the states that may follow. */
  private static final Map<RequestState, Row> TABLE =
      Map.ofEntries(
          row(READ, RequestFlow::read, NEW, REPEAT),
          row(NEW, RequestFlow::route, RESERVE, INCREMENT, UNROUTED),
          row(REPEAT, RequestFlow::findFirstCopy, CHECK_LIMIT, RESPOND, DONE),
          row(INCREMENT, RequestFlow::raise, RESERVE, WAIT, REFUSE),
          row(WAIT, RequestFlow::pause, READ, TURN_AWAY),
          row(UNROUTED, RequestFlow::handOver, DONE),
          row(REFUSE, RequestFlow::refuse, DONE, READ),
          row(TURN_AWAY, RequestFlow::turnAway, DONE, READ),
          row(RESERVE, RequestFlow::reserve, FORWARD, CHECK_LIMIT, REFUSE, TURN_AWAY, READ),
          row(CHECK_LIMIT, RequestFlow::checkLimit, FORWARD, RECORD),
          row(FORWARD, RequestFlow::forward, RECORD, DONE),
          row(RECORD, RequestFlow::record, RESPOND, RECORD),
          row(RESPOND, RequestFlow::respond, DONE, READ));

  private final Router router;
  private final RouterHost host;
  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest request;
  private final BooleanSupplier isLate;
  private int waits;

  /** The authorisation as last read or written. */
  private RoutedAuthorisation found;

  /** Set by NEW. */
  private String issuer;

  /** Set by RESERVE or REPEAT. */
  private Recorded recorded;

  /** Set on entering RECORD. */
  private Optional<ProposedDecision> proposal = Optional.empty();

  /** Set on entering REFUSE, TURN_AWAY or DONE. */
  private CardResponse response;

  /**
   * The request on the ledger.
   *
   * @param atNs the time of its step, which precedes its hold
   * @param isRepeat whether this copy found it there
   */
  private record Recorded(RoutedRequest request, long atNs, boolean isRepeat) {
    int step() {
      return request.step();
    }
  }

  RequestFlow(Router router, StepWriter steps, Arrival arrival, BooleanSupplier isLate) {
    this.router = router;
    this.host = router.host();
    this.steps = steps;
    this.arrival = arrival;
    this.request = arrival.request();
    this.isLate = isLate;
  }

  private static Map.Entry<RequestState, Row> row(
      RequestState state,
      Function<RequestFlow, CompletableFuture<RequestState>> action,
      RequestState... next) {
    return Map.entry(state, new Row(action, Set.of(next)));
  }

  CompletableFuture<CardResponse> decide() {
    // A repeat fails to take the first step of its key, and is then read.
    boolean skipsRead =
        host.routedIssuer(request).isPresent() && request.type() != MessageType.INCREMENT;
    return run(skipsRead ? NEW : READ);
  }

  private CompletableFuture<CardResponse> run(RequestState state) {
    Row row = TABLE.get(state);
    return row.action()
        .apply(this)
        .thenCompose(
            next -> {
              Checks.that(row.next().contains(next), "a request's transition is in the table");
              return next == DONE ? completedFuture(response) : run(next);
            });
  }

  private RequestState enter(RequestState next, RoutedAuthorisation newer) {
    found = newer;
    return next;
  }

  private CompletableFuture<RequestState> decline(RequestState next, ResponseCode code) {
    response = CardResponse.of(code);
    return completedFuture(next);
  }

  private RequestState propose(Change.Decided decision, Optional<IssuerAnswer> answer) {
    proposal = Optional.of(new ProposedDecision(decision, answer));
    return RECORD;
  }

  private CompletableFuture<RequestState> read() {
    return steps
        .read(arrival.key())
        .thenCompose(
            own -> {
              if (own.isEmpty()) {
                return completedFuture(NEW);
              }
              return (own.hasMessage() ? completedFuture(own) : steps.follow(own))
                  .thenApply(first -> enter(REPEAT, first));
            });
  }

  private CompletableFuture<RequestState> route() {
    if (request.type() != MessageType.INCREMENT) {
      return completedFuture(chooseIssuer(RESERVE, unused()));
    }
    return steps
        .read(arrival.key().with(request.original().networkId()))
        .thenApply(original -> chooseIssuer(INCREMENT, original));
  }

  /** An authorisation keeps its issuer, even if its range has moved since. */
  private RequestState chooseIssuer(RequestState next, RoutedAuthorisation target) {
    Optional<String> routed =
        target.hasMessage() ? Optional.of(target.issuer()) : host.routedIssuer(request);
    if (routed.isEmpty()) {
      return UNROUTED;
    }
    issuer = routed.get();
    return enter(next, target);
  }

  private CompletableFuture<RequestState> findFirstCopy() {
    Optional<RoutedRequest> first =
        found.request(arrival.id()).filter(one -> RoutingRules.repeats(request, one.message()));
    if (first.isEmpty()) {
      return decline(
          DONE, found.hasMessage() ? ResponseCode.DUPLICATE_KEY : ResponseCode.ALREADY_ENDED);
    }
    recorded = new Recorded(first.get(), found.timestampNs(first.get().step()), true);
    if (first.get().decision().isPresent()) {
      return completedFuture(RESPOND);
    }
    if (!host.hasSwitched(found.issuer())) {
      return decline(DONE, ResponseCode.LEDGER_UNAVAILABLE);
    }
    return arrival.payload().hasPin()
        ? decline(DONE, ResponseCode.UNVERIFIED_DATA)
        : completedFuture(CHECK_LIMIT);
  }

  private CompletableFuture<RequestState> raise() {
    ResponseCode code =
        found.hasMessage() ? RoutingRules.increment(request, found) : ResponseCode.NO_ORIGINAL;
    return code == ResponseCode.APPROVED
        ? router.deliveries().isQuiet(found).thenApply(isQuiet -> isQuiet ? RESERVE : WAIT)
        : decline(REFUSE, code);
  }

  private CompletableFuture<RequestState> pause() {
    if (waits++ >= INCREMENT_WAITS) {
      return decline(TURN_AWAY, ResponseCode.LEDGER_UNAVAILABLE);
    }
    CompletableFuture<RequestState> next = new CompletableFuture<>();
    Duration delay = router.settings().incrementWait().dividedBy(INCREMENT_WAITS);
    host.after(delay, () -> next.complete(READ));
    return next;
  }

  private CompletableFuture<RequestState> handOver() {
    return arrival.decideUnrouted().thenAccept(kept -> response = kept).thenApply(any -> DONE);
  }

  private CompletableFuture<RequestState> refuse() {
    steps.cancelIfAbandoned();
    return writeLast(unused(), received(response.digits()));
  }

  private CompletableFuture<RequestState> turnAway() {
    return steps.turnAway(arrival).thenApply(own -> own.isEmpty() ? DONE : READ);
  }

  private CompletableFuture<RequestState> reserve() {
    if (arrival.payload().hasPin()) {
      return decline(REFUSE, ResponseCode.UNVERIFIED_DATA);
    }
    return arrival.payload().isOriginalCredit()
        ? host.admitCredit(request, issuer).thenCompose(this::reserveIfAdmitted)
        : reserveIfAdmitted(host.admit(request, issuer));
  }

  private CompletableFuture<RequestState> reserveIfAdmitted(RouterHost.Admission admission) {
    if (!admission.isGranted()) {
      return decline(REFUSE, admission.code());
    }
    Optional<IssuerFailure.Cause> obstacle =
        router.deliveries().stops(request, issuer)
            ? Optional.of(IssuerFailure.Cause.OWED_TOO_MUCH)
            : router.issuers().obstacle(issuer);
    if (isLate.getAsBoolean() || obstacle.isPresent()) {
      obstacle.ifPresent(cause -> router.issuers().failed(issuer, cause));
      admission.ended().accept(false);
      return decline(obstacle.isPresent() ? TURN_AWAY : REFUSE, ResponseCode.LEDGER_UNAVAILABLE);
    }
    StepPlan plan = steps.plan(found, received(""));
    List<StepPlan> plans =
        found.isEmpty()
            ? List.of(plan)
            : List.of(steps.plan(unused(), new Change.Redirected(found.key().networkId())), plan);
    return arrival
        .withNumberStored(() -> steps.write(plans))
        .whenComplete((isCreated, thrown) -> admission.ended().accept(thrown == null && isCreated))
        .thenApply(
            isCreated -> {
              if (!isCreated) {
                return READ;
              }
              found = plan.after();
              recorded = new Recorded(found.undecided().orElseThrow(), steps.settledNs(), false);
              return admission.isNearLimit() ? CHECK_LIMIT : FORWARD;
            });
  }

  /** Only earlier reservations count, so the ledger's order decides among concurrent requests. */
  private CompletableFuture<RequestState> checkLimit() {
    if (request.holdsNothing() && !found.isReservedCredit()) {
      return completedFuture(FORWARD);
    }
    Change.Decided overLimit = Change.Decided.overLimit(recorded.step());
    long atNs = recorded.atNs();
    return (found.isReservedCredit()
            ? host.isCreditWithinLimit(request, atNs)
            : host.isWithinLimit(found.issuer(), found.currency(), request.amount(), atNs))
        .thenApply(isWithin -> isWithin ? FORWARD : propose(overLimit, Optional.empty()));
  }

  private CompletableFuture<RequestState> forward() {
    if (isLate.getAsBoolean()) {
      // The first copy of a late repeat may still be answered in time.
      return recorded.isRepeat()
          ? decline(DONE, ResponseCode.LEDGER_UNAVAILABLE)
          : completedFuture(answered(Optional.empty()));
    }
    router.lateApprovals().expect(trace(), found.key());
    return router
        .issuers()
        .ask(
            trace(),
            IssuerMessages.request(found, recorded.request(), arrival, recorded.isRepeat()))
        .thenApply(this::answered);
  }

  private RequestState answered(Optional<IssuerAnswer> answer) {
    RoutedRequest asked = recorded.request();
    OptionalLong cashback = arrival.payload().cashback();
    answer
        .flatMap(one -> one.failure(asked, cashback))
        .ifPresent(cause -> router.issuers().failed(found.issuer(), cause));
    return propose(
        answer.map(one -> one.decision(asked, cashback, request.copy())).orElseGet(this::timedOut),
        answer);
  }

  /** An approval that has lost, or whose outcome is unknown, may have to be reversed. */
  private CompletableFuture<RequestState> record() {
    ProposedDecision own = proposal.orElseThrow();
    return completedFuture(own.decision())
        .thenCompose(this::compete)
        .whenComplete(
            (next, thrown) -> {
              boolean hasLost = next == RESPOND && !own.hasWon(found);
              if (own.mayHoldAtIssuer() && (thrown != null || hasLost)) {
                router.lateApprovals().add(trace());
              }
            });
  }

  private CompletableFuture<RequestState> compete(Change.Decided own) {
    Optional<RoutedRequest> asked = found.request(own.request());
    Supplier<CompletableFuture<RequestState>> again =
        () -> steps.read(found.key()).thenApply(newer -> enter(RECORD, newer));
    if (asked.isEmpty()) {
      // A node that is behind has answered the read.
      return again.get();
    }
    if (asked.get().decision().isPresent()) {
      return completedFuture(RESPOND);
    }
    boolean isOvertaken = own.outcome() == Change.Outcome.APPROVED && !found.takesApproval();
    StepPlan plan = steps.plan(found, isOvertaken ? timedOut() : own);
    return steps
        .write(List.of(plan))
        .thenCompose(
            isCreated -> isCreated ? completedFuture(enter(RESPOND, plan.after())) : again.get());
  }

  /** Before a further copy gets an approval, the ledger lists it, so that no other withdraws it. */
  private CompletableFuture<RequestState> respond() {
    RoutedRequest decided = found.request(recorded.step()).orElseThrow();
    response = RoutingRules.response(found, decided, request.copy());
    if (proposal.isPresent() && proposal.get().hasWon(found)) {
      response = proposal.get().withElements(response);
    }
    ApprovedCopies copies = decided.copies();
    if (!response.code().isApproval() || !found.isOpen() || copies.isKeptFor(request.copy())) {
      return completedFuture(DONE);
    }
    int copy = copies.count() < COPIES_MAX ? request.copy() : CardRequest.NEVER_WITHDRAWN;
    return writeLast(found, new Change.Copied(decided.step(), CopyRecorded.Step.REPEATED, copy));
  }

  private CompletableFuture<RequestState> writeLast(RoutedAuthorisation before, Change change) {
    return steps.write(before, change).thenApply(isCreated -> isCreated ? DONE : READ);
  }

  private RoutedAuthorisation unused() {
    return new RoutedAuthorisation(arrival.key());
  }

  private Change received(String refusal) {
    return arrival.received(found, issuer, refusal, router);
  }

  private Change.Decided timedOut() {
    return Change.Decided.failed(recorded.step(), Change.Outcome.TIMED_OUT);
  }

  private Trace trace() {
    return Trace.of(found.key(), recorded.request());
  }
}
