package io.tallystick.queue;

import io.tallystick.queue.method.Bilateral;
import io.tallystick.queue.method.Fifo;
import io.tallystick.queue.method.Multilateral;
import io.tallystick.queue.payments.Order;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat;
import io.tallystick.queue.sat.Neighbourhood;
import io.tallystick.queue.search.ByAmount;
import io.tallystick.queue.search.LocalSearch;
import io.tallystick.queue.search.RelaxedStart;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;

/**
 * Searches a large queue until the time limit: exchanges in this thread, with the solver on the
 * largest payments in parallel. Both continue from the better result.
 */
final class LargeQueue {
  /** Fractions of the time limit; each starting selection gets one for a trial. */
  private static final int PARTS = 20;

  /** Share of the solver's time reserved for repairing its result. */
  private static final int MEND_PART = 5;

  private final PaymentQueue queue;
  private final long bound;
  private final LongSupplier leftMs;
  private final Random random;

  /**
   * @param bound upper bound of the value; the search ends when it is reached
   * @param leftMs remaining time
   */
  LargeQueue(PaymentQueue queue, long bound, LongSupplier leftMs, long seed) {
    this.queue = queue;
    this.bound = bound;
    this.leftMs = leftMs;
    this.random = new Random(seed);
  }

  /**
   * The best start among the simple methods and the relaxation, after a short improvement of each.
   */
  Selection start() {
    long part = leftMs.getAsLong() / PARTS;
    List<Selection> starts =
        List.of(
            Fifo.settle(queue, Order.FREE),
            Bilateral.settle(queue, Order.FREE),
            Fifo.settle(Multilateral.settle(queue), Order.FREE),
            RelaxedStart.make(queue));
    Selection best = starts.get(0);
    for (Selection start : starts) {
      long until = leftMs.getAsLong() - part;
      best = better(best, improve(start, until));
    }
    return best;
  }

  /** The best of many short searches. In a small queue a long one finds no more. */
  Selection startOften() {
    long part = leftMs.getAsLong() / PARTS;
    Selection best = start();
    while (leftMs.getAsLong() > 0 && best.value() < bound) {
      best = better(best, improve(RelaxedStart.make(queue), leftMs.getAsLong() - part));
    }
    return best;
  }

  /** Continues from a start until the time limit. */
  Selection search(Selection start, Optional<CpSat> solver) {
    Selection best = start;
    int[] descending = ByAmount.descending(queue);
    boolean whole = true;
    while (solver.isPresent() && leftMs.getAsLong() > 0 && best.value() < bound) {
      Selection own = best.copy();
      Selection others = best.copy();
      boolean first = whole;
      long seed = random.nextLong();
      BackgroundWork<Selection> beside =
          BackgroundWork.start(
              () -> solve(solver.get(), others, descending, new Random(seed), first));
      LocalSearch.improve(own, random, () -> beside.isDone() || isOver(own, 0));
      best = better(own, better(best, beside.result()));
      whole = false;
    }
    return improve(best, 0);
  }

  private Selection improve(Selection selection, long untilLeftMs) {
    return LocalSearch.improve(selection, random, () -> isOver(selection, untilLeftMs));
  }

  private boolean isOver(Selection selection, long untilLeftMs) {
    return selection.value() == bound || leftMs.getAsLong() <= untilLeftMs;
  }

  private Selection solve(
      CpSat solver, Selection selection, int[] descending, Random draws, boolean whole) {
    long timeMs = leftMs.getAsLong();
    Selection before = selection.copy();
    long solverMs = timeMs - timeMs / MEND_PART;
    boolean changed = Neighbourhood.change(solver, selection, descending, draws, whole, solverMs);
    return changed ? LocalSearch.mend(selection, () -> isOver(selection, 0)) : before;
  }

  private static Selection better(Selection one, Selection other) {
    return other.isBetterThan(one) ? other : one;
  }
}
