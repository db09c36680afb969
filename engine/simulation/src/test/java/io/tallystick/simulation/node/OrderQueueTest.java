package io.tallystick.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.Proposed;
import io.tallystick.simulation.DelegatingOrdering;
import io.tallystick.simulation.world.Schedule;
import io.tallystick.simulation.world.SimulatedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderQueueTest {
  private final Schedule schedule = new Schedule();
  private final SimulatedProcess process = new SimulatedProcess();
  private final List<Integer> log = new ArrayList<>();
  private long delayNanos;
  private final OrderQueue queue =
      new OrderQueue(
          new Order(), schedule, process, () -> delayNanos, Runnable::run, entry -> {}, late -> {});

  /** Appends the first byte of each proposal to the log. */
  private final class Order extends DelegatingOrdering {
    Order() {
      super(null);
    }

    @Override
    public CompletionStage<Proposed> propose(byte[] payload, int offset, int length) {
      log.add((int) payload[offset]);
      return CompletableFuture.completedFuture(new Proposed(log.size(), status().term()));
    }

    @Override
    public OrderingStatus status() {
      return OrderingStatus.OPENING;
    }
  }

  /** The end of the pause changes after the first proposal is due, and before the second is. */
  @ParameterizedTest(name = "the pause {0}")
  @CsvSource({"stays as it is, 100", "is shortened, 50", "is lifted, 0", "is extended, 200"})
  void proposalsKeepTheirOrderAcrossAPause(String change, long newEndNanos) {
    process.start();
    CompletableFuture<Proposed> first = propose(1, 10);
    CompletableFuture<Proposed> second = propose(2, 30);
    process.pauseUntil(100);
    schedule.in(20, () -> process.pauseUntil(newEndNanos));

    while (schedule.step(1_000)) {
      assertThat(log).isSorted();
    }

    assertThat(log).containsExactly(1, 2);
    assertThat(first).isCompletedWithValue(new Proposed(1, 0));
    assertThat(second).isCompletedWithValue(new Proposed(2, 0));
  }

  private CompletableFuture<Proposed> propose(int number, long afterNanos) {
    delayNanos = afterNanos;
    return queue.propose(new byte[] {(byte) number}, 0, 1).toCompletableFuture();
  }
}
