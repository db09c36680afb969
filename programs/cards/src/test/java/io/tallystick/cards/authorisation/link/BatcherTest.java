package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BatcherTest {
  private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
  private final AtomicLong nowNs = new AtomicLong();
  private final BlockingQueue<Long> pausesMs = new LinkedBlockingQueue<>();

  private record Request(List<Integer> calls, CompletableFuture<List<Integer>> results) {}

  private Batcher<Integer, Integer> batcher() {
    return batcher(Runnable::run);
  }

  private Batcher<Integer, Integer> batcher(Executor completions) {
    return new Batcher<>(
        new Batcher.Pace(10, nowNs::get, pausesMs::add),
        calls -> {
          Request request = new Request(calls, new CompletableFuture<>());
          requests.add(request);
          return request.results();
        },
        completions);
  }

  /** Fails unless the call has ended with an error of this kind. */
  static void assertEnded(CompletableFuture<?> call, ErrorKind kind) {
    assertThat(call)
        .failsWithin(Duration.ZERO)
        .withThrowableOfType(ExecutionException.class)
        .havingCause()
        .isInstanceOfSatisfying(
            TallystickException.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  @Test
  void callsBeyondTheRequestsInFlightShareTheNextOne() throws InterruptedException {
    try (Batcher<Integer, Integer> batcher = batcher()) {
      List<CompletableFuture<Integer>> results = new ArrayList<>();
      List<Request> inFlight = new ArrayList<>();
      for (int call = 0; call < Batcher.IN_FLIGHT_MAX; call++) {
        results.add(batcher.add(call));
        inFlight.add(requests.take());
      }
      List<CompletableFuture<Integer>> waiting = List.of(batcher.add(10), batcher.add(11));

      inFlight.get(1).results().completeExceptionally(new IllegalStateException("lost"));
      Request shared = requests.take();
      shared.results().complete(List.of(20, 21));

      assertThat(shared.calls()).containsExactly(10, 11);
      assertThat(waiting).map(CompletableFuture::join).containsExactly(20, 21);
      assertThat(results.get(0)).isNotDone();
      assertThat(results.get(1)).failsWithin(Duration.ofMinutes(1));
    }
  }

  @Test
  void aLoneCallDoesNotWaitForThePace() throws InterruptedException {
    try (Batcher<Integer, Integer> batcher = batcher()) {
      for (int call = 0; call < 3; call++) {
        CompletableFuture<Integer> result = batcher.add(call);
        requests.take().results().complete(List.of(call));
        assertThat(result.join()).isEqualTo(call);
      }
      assertThat(pausesMs).isEmpty();
    }
  }

  @Test
  void underLoadACallWaitsForTheRestOfThePace() throws InterruptedException {
    try (Batcher<Integer, Integer> batcher = batcher()) {
      List<CompletableFuture<Integer>> results = new ArrayList<>();
      for (int elapsedMs : List.of(0, 3, 10)) {
        nowNs.addAndGet(Duration.ofMillis(elapsedMs).toNanos());
        results.add(batcher.add(elapsedMs));
        assertThat(requests.take().calls()).containsExactly(elapsedMs);
      }
      assertThat(results).noneMatch(CompletableFuture::isDone);
      assertThat(pausesMs).containsExactly(7L);
    }
  }

  @Test
  void closingEndsEachCallAsUnknownIfItWasSentAndAsUnavailableIfNot() throws InterruptedException {
    Batcher<Integer, Integer> batcher = batcher();
    List<CompletableFuture<Integer>> sent = new ArrayList<>();
    List<Request> inFlight = new ArrayList<>();
    for (int call = 0; call < Batcher.IN_FLIGHT_MAX; call++) {
      sent.add(batcher.add(call));
      inFlight.add(requests.take());
    }
    List<CompletableFuture<Integer>> waiting = List.of(batcher.add(10), batcher.add(11));

    batcher.close();
    inFlight.get(0).results().complete(List.of(0));

    sent.forEach(call -> assertEnded(call, ErrorKind.OUTCOME_UNKNOWN));
    waiting.forEach(call -> assertEnded(call, ErrorKind.UNAVAILABLE));
    assertEnded(batcher.add(12), ErrorKind.UNAVAILABLE);
    assertThat(requests).isEmpty();
  }

  @Test
  void closingEndsACallWhoseResultTheExecutorHasRefused() throws InterruptedException {
    Batcher<Integer, Integer> batcher =
        batcher(
            task -> {
              throw new RejectedExecutionException("shut down");
            });
    CompletableFuture<Integer> call = batcher.add(1);
    requests.take().results().complete(List.of(1));

    batcher.close();

    assertEnded(call, ErrorKind.OUTCOME_UNKNOWN);
  }
}
