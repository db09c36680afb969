package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ledger that settles chains in order at a fixed rate, on a simulated clock. */
class RequestLimitTest {
  private static final int DEADLINE_MS = 5_000;

  private long nowMs;
  private double credit;
  private final RequestLimit limit = new RequestLimit(() -> nowMs * 1_000_000);
  private final Queue<Waiting> ledger = new ArrayDeque<>();
  private final Map<String, Integer> refused = new HashMap<>();
  private int inTime;
  private int late;

  private record Waiting(String acquirer, long sinceMs, Runnable ended) {}

  /** The rates are per second, and multiples of 100. */
  private void run(int seconds, int capacity, Map<String, Integer> rates) {
    refused.clear();
    inTime = 0;
    late = 0;
    for (long endMs = nowMs + 1_000L * seconds; nowMs < endMs; nowMs += 10) {
      rates.forEach(this::offer);
      for (credit += capacity / 100.0; credit >= 1 && !ledger.isEmpty(); credit--) {
        settle(ledger.remove());
      }
      credit = Math.min(1, credit);
    }
  }

  private void offer(String acquirer, int rate) {
    for (int request = 0; request < rate / 100; request++) {
      if (limit.admit(acquirer)) {
        ledger.add(new Waiting(acquirer, nowMs, limit.chainBegins()));
      } else {
        refused.merge(acquirer, 1, Integer::sum);
      }
    }
  }

  private void settle(Waiting chain) {
    chain.ended().run();
    limit.answered(chain.acquirer());
    if (nowMs - chain.sinceMs() < DEADLINE_MS) {
      inTime++;
    } else {
      late++;
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 2_000, 10_000})
  void atThreeTimesItsCapacityItCompletesThatCapacityInTimeAndIsNormalSoonAfter(int capacity) {
    run(60, capacity, Map.of("A", 3 * capacity));
    assertThat(late).isZero();
    assertThat(inTime).isGreaterThan(59 * capacity);

    run(2, capacity, Map.of("A", capacity / 2));
    run(10, capacity, Map.of("A", capacity / 2));
    assertThat(refused).isEmpty();
  }

  @Test
  void aLastingFloodDeclinesNoRequestOfAnotherAcquirer() {
    run(6, 2_000, Map.of("flood", 10_000, "usual", 200));
    assertThat(late).isZero();
    run(60, 2_000, Map.of("flood", 10_000, "usual", 200));
    assertThat(refused).containsOnlyKeys("flood");
    assertThat(late).isZero();
  }

  @Test
  void aFloodThatTakesAllPlacesAtOnceLeavesSomeToAnotherAcquirer() {
    run(1, 0, Map.of("flood", 20_000));
    assertThat(refused).containsEntry("flood", 20_000 - RequestLimit.LIMIT_MAX);
    run(1, 0, Map.of("flood", 20_000, "usual", 100));
    assertThat(refused).containsEntry("usual", 100 - RequestLimit.LIMIT_MIN);
  }

  @Test
  void aFailoverCausesNoRefusal() {
    run(4, 0, Map.of("A", 1_000));
    assertThat(refused).isEmpty();
    run(10, 10_000, Map.of("A", 1_000));
    assertThat(refused).isEmpty();
    assertThat(inTime).isEqualTo(14_000);
  }
}
