package io.tallystick.account.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Callers that each send one round of transfers after another, and count all results. */
final class SteadyLoad implements AutoCloseable {
  private static final int CALLERS_MAX = 3;

  /** Bounds the rate, since the ledger keeps every transfer in memory. */
  private static final long PAUSE_MS = 1;

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(CALLERS_MAX);
  private final Map<String, Long> results = new ConcurrentHashMap<>();

  /**
   * @param round sends some transfers, and returns their results
   */
  void add(Supplier<List<String>> round) {
    threads.scheduleWithFixedDelay(() -> send(round), 0, PAUSE_MS, TimeUnit.MILLISECONDS);
  }

  private void send(Supplier<List<String>> round) {
    try {
      round.get().forEach(this::count);
    } catch (RuntimeException problem) {
      count(problem.toString());
    }
  }

  private void count(String result) {
    results.merge(result, 1L, Long::sum);
  }

  /** Waits for the rounds in flight, and returns how often each result occurred. */
  Map<String, Long> finish() throws InterruptedException {
    threads.shutdown();
    assertThat(threads.awaitTermination(2 * ActorNode.PATIENCE.toSeconds(), TimeUnit.SECONDS))
        .isTrue();
    return Map.copyOf(results);
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
