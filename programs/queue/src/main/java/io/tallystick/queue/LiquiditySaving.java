package io.tallystick.queue;

import io.tallystick.queue.bound.Bound;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.method.Bilateral;
import io.tallystick.queue.method.Fifo;
import io.tallystick.queue.method.Multilateral;
import io.tallystick.queue.payments.Found;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat;
import io.tallystick.queue.sat.Exact;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Selects the payments of a queue that settle together. */
public final class LiquiditySaving {

  /** Share of an exact run's time spent on finding a good start. */
  private static final int START_PART = 20;

  private static final long START_MAX_MS = 50;

  private final Settings settings;
  private final Optional<CpSat> solver;
  private final LongSupplier nanoTime;

  /**
   * @param solver empty where the platform has none: then {@link Mode#EXACT} is refused
   * @param nanoTime a clock that never goes back, in nanoseconds
   */
  public LiquiditySaving(Settings settings, Optional<CpSat> solver, LongSupplier nanoTime) {
    this.settings = settings;
    this.solver = solver;
    this.nanoTime = nanoTime;
  }

  /** Solves a queue and checks the result. */
  public Solution settle(PaymentQueue queue) {
    long started = nanoTime.getAsLong();
    long bound = Bound.of(queue);
    Found found = choose(queue, bound, started);
    Selection selection = found.selection().check();
    boolean optimal = found.optimal() || selection.value() == bound;
    return new Solution(selection, bound, optimal, elapsedMs(started));
  }

  private Found choose(PaymentQueue queue, long bound, long started) {
    Order order = settings.order();
    return switch (settings.mode()) {
      case FIFO -> new Found(Fifo.settle(queue, order), false);
      case BILATERAL -> new Found(Bilateral.settle(queue, order), false);
      case MULTILATERAL -> inOrder(queue);
      case EXACT -> order == Order.KEPT ? inOrder(queue) : exact(queue, bound, started);
      case LARGE -> order == Order.KEPT ? inOrder(queue) : large(queue, bound, started);
    };
  }

  /** With the order kept, the multilateral method is optimal. */
  private Found inOrder(PaymentQueue queue) {
    return new Found(Multilateral.settle(queue), settings.order() == Order.KEPT);
  }

  private Found exact(PaymentQueue queue, long bound, long started) {
    if (queue.size() > Exact.PAYMENTS_MAX) {
      throw QueueError.TOO_MANY_PAYMENTS.error(
          "%d payments: exact accepts up to %d, large any number"
              .formatted(queue.size(), Exact.PAYMENTS_MAX));
    }
    CpSat cpSat =
        solver.orElseThrow(
            () ->
                QueueError.SOLVER_MISSING.error(
                    "OR-Tools has no library for this platform; all other modes work"));
    long limitMs = settings.timeLimitMs(queue.size());
    long startMs = Math.min(START_MAX_MS, limitMs / START_PART);
    Selection start = large(queue, bound, () -> startMs - elapsedMs(started)).startOften();
    return new SmallQueue(cpSat, bound, () -> limitMs - elapsedMs(started)).solve(start);
  }

  private Found large(PaymentQueue queue, long bound, long started) {
    if (queue.size() <= Exact.PAYMENTS_MAX && solver.isPresent()) {
      return exact(queue, bound, started);
    }
    long limitMs = settings.timeLimitMs(queue.size());
    LargeQueue large = large(queue, bound, () -> limitMs - elapsedMs(started));
    return new Found(large.search(large.start(), solver), false);
  }

  private LargeQueue large(PaymentQueue queue, long bound, LongSupplier leftMs) {
    return new LargeQueue(queue, bound, leftMs, settings.seed());
  }

  private long elapsedMs(long started) {
    return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - started);
  }
}
