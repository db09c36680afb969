package io.tallystick.queue.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.queue.Queues;
import io.tallystick.queue.generate.QueueGenerator;
import io.tallystick.queue.payments.Found;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat;
import io.tallystick.queue.sat.Exact;
import io.tallystick.queue.sat.Stop;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class TreeSearchTest {
  @Property(tries = 400, seed = "1")
  void findsTheValueOfBruteForce(
      @ForAll long seed,
      @ForAll @IntRange(max = 11) int payments,
      @ForAll @IntRange(min = 2, max = 6) int banks) {
    PaymentQueue queue = Queues.random(seed, payments, banks);
    Found found = TreeSearch.solve(new Selection(queue), () -> false);
    assertThat(found.optimal()).isTrue();
    assertThat(found.selection().check().value()).isEqualTo(Queues.best(queue, Order.FREE).value());
  }

  /**
   * Compares two independent solvers. Some queues are too hard for either, but the property fails
   * unless both prove their optimum in more than a third of the tries.
   */
  @Property(tries = 40, maxDiscardRatio = 1, seed = "1")
  void findsTheValueOfTheSolver(
      @ForAll @IntRange(max = 100_000) int seed,
      @ForAll @IntRange(min = 20, max = 60) int payments,
      @ForAll @IntRange(max = 20) int liquidityPercent) {
    PaymentQueue queue =
        QueueGenerator.make(new QueueGenerator.Settings(payments, 8, liquidityPercent, 1.5, seed));
    Selection nothing = new Selection(queue);
    AtomicInteger steps = new AtomicInteger();
    Found found = TreeSearch.solve(nothing, () -> steps.incrementAndGet() > 300);
    Found other =
        new Exact(CpSat.load().orElseThrow(), queue, queue.value())
            .value(nothing, Optional.empty(), () -> found.optimal() ? 2_000 : 200, new Stop());
    long value = found.selection().check().value();
    if (found.optimal()) {
      assertThat(other.selection().value()).isLessThanOrEqualTo(value);
    }
    if (other.optimal()) {
      assertThat(value).isLessThanOrEqualTo(other.selection().value());
    }
    Assume.that(found.optimal() && other.optimal());
  }
}
