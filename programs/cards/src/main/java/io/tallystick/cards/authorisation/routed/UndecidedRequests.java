package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RequestsDecided;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Follows the steps of all acceptors, and times out requests that theirs has left. One thread. */
@SuppressWarnings("FutureReturnValueIgnored") // A request stays listed until its decision is read.
final class UndecidedRequests {
  private static final int TIME_OUTS_MAX = 1_024;

  private final Ledger ledger;
  private final RouterHost host;
  private final Duration abandonedAfter;
  private final Supplier<StepWriter> writers;
  private final Semaphore places = new Semaphore(TIME_OUTS_MAX);

  /** Oldest first. */
  private final Map<RouteKey, Undecided> byKey = new LinkedHashMap<>();

  /**
   * Times on the ledger, in nanoseconds since 1970. The cursor is negative before the first read.
   */
  private long cursorNs = -1;

  private long newestStepNs;
  private long checkpointNs;

  /**
   * @param due by this acceptor's clock, which may differ from the ledger's
   */
  private record Undecided(int step, long sinceNs, Instant due) {}

  UndecidedRequests(
      Ledger ledger, RouterHost host, Duration abandonedAfter, Supplier<StepWriter> writers) {
    this.ledger = ledger;
    this.host = host;
    this.abandonedAfter = abandonedAfter;
    this.writers = writers;
  }

  void poll() {
    if (cursorNs < 0) {
      cursorNs =
          ledger
              .latest(Query.of(Code.MESSAGE).with(RequestsDecided.TAG))
              .flatMap(UndecidedRequests::decidedUntilNs)
              .orElse(0L);
    }
    ledger.transfersOf(
        RouteAccounts.STEPS,
        cursorNs + 1,
        Long.MAX_VALUE,
        row -> {
          RouteStep.read(row).ifPresent(step -> apply(step, row.timestampNs()));
          cursorNs = row.timestampNs();
        });
    Instant now = host.now();
    for (Map.Entry<RouteKey, Undecided> entry : byKey.entrySet()) {
      Undecided request = entry.getValue();
      if (!now.isBefore(request.due()) && places.tryAcquire()) {
        entry.setValue(new Undecided(request.step(), request.sinceNs(), now.plus(abandonedAfter)));
        timeOut(entry.getKey(), request.step(), writers.get())
            .whenComplete(
                (done, thrown) -> {
                  places.release();
                  if (thrown != null) {
                    host.failure(thrown);
                  }
                });
      }
    }
  }

  private static Optional<Long> decidedUntilNs(Settled row) {
    return RequestsDecided.read(row)
        .map(
            event ->
                Math.min(
                    row.timestampNs(), ChronoUnit.NANOS.between(Instant.EPOCH, event.until())));
  }

  private void apply(RouteStep step, long timeNs) {
    newestStepNs = timeNs;
    if (step.change() instanceof Change.Received received && received.isForwarded()) {
      byKey.put(
          step.key(),
          new Undecided(
              step.number(),
              timeNs,
              host.now().plus(abandonedAfter).plusSeconds(received.extraSeconds())));
    } else if (step.change() instanceof Change.Decided) {
      byKey.remove(step.key());
    }
  }

  private static CompletableFuture<Void> timeOut(RouteKey key, int step, StepWriter steps) {
    return steps
        .read(key)
        .thenCompose(
            found ->
                found.undecided().filter(one -> one.step() == step).isPresent()
                    ? steps.timeOut(found)
                    : completedFuture(true))
        .thenCompose(isDone -> isDone ? completedFuture(null) : timeOut(key, step, steps));
  }

  Stream<String> tokens() {
    return byKey.keySet().stream().map(RouteKey::token);
  }

  /** Empty if it has not advanced since the last call. */
  Optional<RequestsDecided> nextCheckpoint() {
    long untilNs = byKey.isEmpty() ? newestStepNs : byKey.values().iterator().next().sinceNs() - 1;
    if (untilNs <= checkpointNs) {
      return Optional.empty();
    }
    checkpointNs = untilNs;
    return Optional.of(new RequestsDecided(Instant.ofEpochSecond(0, untilNs)));
  }
}
