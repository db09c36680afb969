package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Judges approvals that did not decide their request. It finds the request on the ledger, so an
 * approval may come at any time and to any acceptor. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failure is reported, and the work repeated.
final class LateApprovals {
  /** For each issuer: more than can have been waiting for it. */
  private static final int QUEUED_MAX = 2 * Issuers.WAITING_MAX;

  /** For each issuer, since all messages share the {@link Searches}. */
  private static final int RUNNING_MAX = 4;

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final RouterHost host;
  private final Supplier<StepWriter> writers;
  private final Map<String, Lane> lanes = new HashMap<>();

  private static final class Lane {
    /** The keys of the latest forwarded requests, oldest first. Any other costs a search. */
    final Map<Trace, RouteKey> expected = new LinkedHashMap<>();

    final Set<Trace> queued = new LinkedHashSet<>();
    int running;
    boolean hasOverflowed;
  }

  LateApprovals(RouterHost host, Supplier<StepWriter> writers) {
    this.host = host;
    this.writers = writers;
  }

  synchronized void expect(Trace request, RouteKey key) {
    Map<Trace, RouteKey> expected =
        lanes.computeIfAbsent(request.issuer(), any -> new Lane()).expected;
    expected.put(request, key);
    if (expected.size() > QUEUED_MAX) {
      expected.remove(expected.keySet().iterator().next());
    }
  }

  private synchronized Optional<RouteKey> expectedKey(Trace approval) {
    return approval.candidates().stream()
        .map(lanes.get(approval.issuer()).expected::get)
        .filter(Objects::nonNull)
        .findFirst();
  }

  synchronized void add(Trace approval) {
    Lane lane = lanes.computeIfAbsent(approval.issuer(), any -> new Lane());
    if (lane.running < RUNNING_MAX) {
      lane.running++;
      start(approval, Duration.ZERO);
    } else if (lane.queued.size() < QUEUED_MAX) {
      lane.queued.add(approval);
    } else if (!lane.hasOverflowed) {
      lane.hasOverflowed = true;
      host.alarm(
          CardError.LATE_APPROVALS_IGNORED.code(),
          "%s has sent more than %d late approvals at once, and the rest are not reversed again: ask it to compare its holds with the reversals that it has received"
              .formatted(approval.issuer(), QUEUED_MAX));
    }
  }

  private synchronized void startNext(String issuer) {
    Lane lane = lanes.get(issuer);
    if (lane.queued.isEmpty()) {
      lane.running--;
      lane.hasOverflowed = false;
    } else {
      Trace next = lane.queued.iterator().next();
      lane.queued.remove(next);
      start(next, Duration.ZERO);
    }
  }

  private void start(Trace approval, Duration delay) {
    host.after(
        delay,
        () ->
            judge(approval, writers.get())
                .whenComplete(
                    (isDone, thrown) -> {
                      if (thrown != null) {
                        host.failure(thrown);
                      }
                      if (thrown == null && isDone) {
                        startNext(approval.issuer());
                      } else {
                        start(approval, RETRY);
                      }
                    }));
  }

  /**
   * False while a request is undecided: the total is then unknown, and this may be the duplicate of
   * an answer that will stand.
   */
  private CompletableFuture<Boolean> judge(Trace approval, StepWriter steps) {
    return expectedKey(approval)
        .map(key -> steps.read(key).thenApply(log -> List.of(log)))
        .orElseGet(() -> steps.search(logs -> logs.withNetworkId(approval.networkId())))
        .thenCompose(
            all -> {
              for (RoutedAuthorisation found : all) {
                Optional<RoutedRequest> asked =
                    found
                        .requests()
                        .filter(RoutedRequest::isForwarded)
                        .filter(one -> approval.candidates().contains(Trace.of(found.key(), one)))
                        .findFirst();
                if (asked.isPresent() && found.undecided().isPresent()) {
                  return completedFuture(false);
                }
                if (asked.isPresent() && RoutingRules.reversesLateApproval(found, asked.get())) {
                  return steps
                      .write(found, new Change.ApprovedLate(asked.get().step()))
                      .thenCompose(
                          isCreated -> isCreated ? completedFuture(true) : judge(approval, steps));
                }
              }
              return completedFuture(true);
            });
  }
}
