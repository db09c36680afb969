package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.authorisation.routed.log.StepPlan;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides a request or an increment. Far below {@code stop_at}, a first request costs two chains
 * and no read.
 */
final class RequestFlow {
  private static final int INCREMENT_WAITS = 10;

  /** Beyond it an approval is kept for good, so that repeats cannot make a log grow. */
  private static final int COPIES_MAX = 16;

  private final Router router;
  private final RouterHost host;
  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest request;
  private final BooleanSupplier isLate;
  private int waits;

  RequestFlow(Router router, StepWriter steps, Arrival arrival, BooleanSupplier isLate) {
    this.router = router;
    this.host = router.host();
    this.steps = steps;
    this.arrival = arrival;
    this.request = arrival.request();
    this.isLate = isLate;
  }

  CompletableFuture<CardResponse> decide() {
    // A repeat fails to take the first step of its key, and is then read.
    return host.routedIssuer(request).isPresent() && request.type() != MessageType.INCREMENT
        ? asNew()
        : judge();
  }

  private CompletableFuture<CardResponse> judge() {
    return steps
        .read(arrival.key())
        .thenCompose(
            own -> {
              if (own.isEmpty()) {
                return asNew();
              }
              return own.hasMessage()
                  ? asRepeat(own)
                  : steps.follow(own).thenCompose(this::asRepeat);
            });
  }

  private RoutedAuthorisation unused() {
    return new RoutedAuthorisation(arrival.key());
  }

  private CompletableFuture<CardResponse> asNew() {
    if (request.type() == MessageType.INCREMENT) {
      return steps
          .read(arrival.key().with(request.original().networkId()))
          .thenCompose(this::raise);
    }
    return host.routedIssuer(request)
        .map(issuer -> reserve(unused(), issuer))
        .orElseGet(arrival::decideUnrouted);
  }

  private CompletableFuture<CardResponse> raise(RoutedAuthorisation found) {
    if (!found.hasMessage()) {
      return host.routedIssuer(request)
          .map(issuer -> refuse(issuer, ResponseCode.NO_ORIGINAL))
          .orElseGet(arrival::decideUnrouted);
    }
    ResponseCode code = RoutingRules.increment(request, found);
    if (code != ResponseCode.APPROVED) {
      return refuse(found.issuer(), code);
    }
    return isQuiet(found)
        .thenCompose(
            isQuiet -> isQuiet ? reserve(found, found.issuer()) : judgeLater(found.issuer()));
  }

  /** An owed message states a total, which would undo an increment that had overtaken it. */
  private CompletableFuture<Boolean> isQuiet(RoutedAuthorisation found) {
    if (found.undecided().isPresent()) {
      return completedFuture(false);
    }
    // Only a poll shows a drop, but a lookup shows an acknowledgement sooner.
    List<Id> ends =
        found.steps().stream()
            .filter(one -> !router.deliveries().hasEnded(one))
            .map(RoutedAuthorisation.Logged::step)
            .filter(RouteStep::owes)
            .map(step -> OwedEnded.id(step.key().owedId(step.number())))
            .toList();
    return ends.isEmpty()
        ? completedFuture(true)
        : host.read(
            ledger ->
                ledger.findAllStored(ends.stream().map(ledger::publicId).toList()).stream()
                    .allMatch(Optional::isPresent));
  }

  private CompletableFuture<CardResponse> judgeLater(String issuer) {
    if (waits++ >= INCREMENT_WAITS) {
      return refuse(issuer, ResponseCode.LEDGER_UNAVAILABLE);
    }
    CompletableFuture<Void> pause = new CompletableFuture<>();
    host.after(
        router.settings().incrementWait().dividedBy(INCREMENT_WAITS), () -> pause.complete(null));
    return pause.thenCompose(done -> judge());
  }

  private CompletableFuture<CardResponse> reserve(RoutedAuthorisation found, String issuer) {
    if (arrival.payload().hasPin()) {
      return refuse(issuer, ResponseCode.UNVERIFIED_DATA);
    }
    RouterHost.Admission admission = host.admit(request, issuer);
    if (!admission.isGranted()) {
      return refuse(issuer, admission.code());
    }
    Optional<IssuerFailure.Cause> obstacle =
        router.deliveries().stops(request, issuer)
            ? Optional.of(IssuerFailure.Cause.OWED_TOO_MUCH)
            : router.issuers().obstacle(issuer);
    if (isLate.getAsBoolean() || obstacle.isPresent()) {
      obstacle.ifPresent(cause -> router.issuers().failed(issuer, cause));
      admission.ended().accept(false);
      return refuse(issuer, ResponseCode.LEDGER_UNAVAILABLE);
    }
    StepPlan plan = steps.plan(found, received(issuer, ""));
    List<StepPlan> plans =
        found.isEmpty()
            ? List.of(plan)
            : List.of(steps.plan(unused(), new Change.Redirected(found.key().networkId())), plan);
    return arrival
        .withNumberStored(() -> steps.write(plans))
        .whenComplete((isCreated, thrown) -> admission.ended().accept(thrown == null && isCreated))
        .thenCompose(
            isCreated -> {
              if (!isCreated) {
                return judge();
              }
              return admission.isNearLimit()
                  ? forwardWithinLimit(plan.after(), steps.settledNs(), false)
                  : forward(plan.after(), false);
            });
  }

  private Change received(String issuer, String refusal) {
    return arrival.received(issuer, refusal, host.terms(request.acceptance()));
  }

  private CompletableFuture<CardResponse> refuse(String issuer, ResponseCode code) {
    return steps
        .write(unused(), received(issuer, code.digits()))
        .thenCompose(isCreated -> isCreated ? completedFuture(CardResponse.of(code)) : judge());
  }

  private CompletableFuture<CardResponse> asRepeat(RoutedAuthorisation found) {
    Optional<RoutedRequest> first =
        found.request(arrival.id()).filter(one -> RoutingRules.repeats(request, one.message()));
    if (first.isEmpty()) {
      return completedFuture(
          CardResponse.of(
              found.hasMessage() ? ResponseCode.DUPLICATE_KEY : ResponseCode.ALREADY_ENDED));
    }
    if (first.get().decision().isPresent()) {
      return recorded(found, first.get());
    }
    return arrival.payload().hasPin()
        ? completedFuture(CardResponse.of(ResponseCode.UNVERIFIED_DATA))
        : forwardWithinLimit(found, found.timestampNs(first.get().step()), true);
  }

  /**
   * Only earlier reservations count, so the ledger's order decides among concurrent requests.
   *
   * @param recordedNs the time of the request's step, which precedes its hold
   */
  private CompletableFuture<CardResponse> forwardWithinLimit(
      RoutedAuthorisation found, long recordedNs, boolean isRepeat) {
    if (request.holdsNothing()) {
      return forward(found, isRepeat);
    }
    int step = found.undecided().orElseThrow().step();
    return host.isWithinLimit(found.issuer(), found.currency(), request.amount(), recordedNs)
        .thenCompose(
            isWithin ->
                isWithin
                    ? forward(found, isRepeat)
                    : compete(found, Change.Decided.overLimit(step))
                        .thenCompose(after -> recorded(after, after.request(step).orElseThrow())));
  }

  private CompletableFuture<CardResponse> forward(RoutedAuthorisation found, boolean isRepeat) {
    RoutedRequest asked = found.undecided().orElseThrow();
    if (isLate.getAsBoolean()) {
      // The first copy of a late repeat may still be answered in time.
      return isRepeat
          ? completedFuture(CardResponse.of(ResponseCode.LEDGER_UNAVAILABLE))
          : record(found, asked.step(), Optional.empty());
    }
    return router
        .issuers()
        .ask(
            Trace.of(found.key(), asked.step(), asked.message()),
            IssuerMessages.request(found, asked, arrival.payload(), isRepeat))
        .thenCompose(answer -> record(found, asked.step(), answer));
  }

  /** Records the answer, or else the time-out, unless the request has been decided meanwhile. */
  private CompletableFuture<CardResponse> record(
      RoutedAuthorisation found, int step, Optional<IssuerAnswer> answer) {
    RoutedRequest asked = found.request(step).orElseThrow();
    answer
        .flatMap(one -> one.failure(asked.message()))
        .ifPresent(cause -> router.issuers().failed(found.issuer(), cause));
    Change.Decided own =
        answer
            .map(one -> one.decision(asked, request.copy()))
            .orElseGet(() -> Change.Decided.failed(step, Change.Outcome.TIMED_OUT));
    Predicate<RoutedAuthorisation> hasWon =
        after -> after.request(step).flatMap(RoutedRequest::decision).equals(Optional.of(own));
    return compete(found, own)
        .whenComplete(
            (after, thrown) -> {
              if (answer.isPresent()
                  && !answer.get().isDecline()
                  && (thrown != null || !hasWon.test(after))) {
                router.lateApprovals().add(Trace.of(found.key(), step, asked.message()));
              }
            })
        .thenCompose(
            after ->
                recorded(after, after.request(step).orElseThrow())
                    .thenApply(
                        response -> {
                          boolean isPassedOn =
                              answer.isPresent()
                                  && hasWon.test(after)
                                  && own.outcome() != Change.Outcome.INVALID
                                  && response.digits().equals(own.response());
                          return isPassedOn
                              ? response.withChipData(answer.get().chipData())
                              : response;
                        }));
  }

  /** Returns the authorisation with a decision on the request, whoever has written it. */
  private CompletableFuture<RoutedAuthorisation> compete(
      RoutedAuthorisation found, Change.Decided own) {
    Optional<RoutedRequest> asked = found.request(own.request());
    Supplier<CompletableFuture<RoutedAuthorisation>> again =
        () -> steps.read(found.key()).thenCompose(newer -> compete(newer, own));
    if (asked.isEmpty()) {
      // A node that is behind has answered the read.
      return again.get();
    }
    if (asked.get().decision().isPresent()) {
      return completedFuture(found);
    }
    boolean isOvertaken = own.outcome() == Change.Outcome.APPROVED && !found.takesApproval();
    StepPlan plan =
        steps.plan(
            found,
            isOvertaken ? Change.Decided.failed(own.request(), Change.Outcome.TIMED_OUT) : own);
    return steps
        .write(List.of(plan))
        .thenCompose(isCreated -> isCreated ? completedFuture(plan.after()) : again.get());
  }

  /** Before a further copy gets an approval, the ledger lists it, so that no other withdraws it. */
  private CompletableFuture<CardResponse> recorded(
      RoutedAuthorisation found, RoutedRequest decided) {
    CardResponse response = RoutingRules.response(found, decided, request.copy());
    if (!response.code().isApproval() || !found.isOpen() || decided.isKeptFor(request.copy())) {
      return completedFuture(response);
    }
    int copy = decided.copies() < COPIES_MAX ? request.copy() : CardRequest.NEVER_WITHDRAWN;
    return steps
        .write(found, new Change.Copied(decided.step(), CopyRecorded.Step.REPEATED, copy))
        .thenCompose(isCreated -> isCreated ? completedFuture(response) : judge());
  }
}
