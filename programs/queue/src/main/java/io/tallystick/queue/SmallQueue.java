package io.tallystick.queue;

import io.tallystick.queue.payments.Found;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat;
import io.tallystick.queue.sat.Exact;
import io.tallystick.queue.sat.Exact.Half;
import io.tallystick.queue.sat.Stop;
import io.tallystick.queue.tree.Division;
import io.tallystick.queue.tree.TreeSearch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/**
 * Solves a small queue in two ways in parallel. Branch and bound is fast if amounts differ, the
 * solver if many are equal. If a few payments have much of the value, the solver is fastest with
 * one of them fixed, so it proves both halves separately. The first proof ends the search.
 */
final class SmallQueue {
  /** Interval between repeated requests to a solver to stop. */
  private static final long ASK_MS = 2;

  private final CpSat solver;
  private final long bound;
  private final LongSupplier leftMs;

  /**
   * @param bound upper bound of the value, in minor units
   * @param leftMs remaining time
   */
  SmallQueue(CpSat solver, long bound, LongSupplier leftMs) {
    this.solver = solver;
    this.bound = bound;
    this.leftMs = leftMs;
  }

  /** Maximises the value first, then the number of payments, then earlier entries. */
  Found solve(Selection start) {
    PaymentQueue queue = start.queue();
    Found found = new Found(start, start.value() == bound);
    Exact exact = new Exact(solver, queue, bound);
    if (!found.optimal()) {
      found =
          TreeSearch.isInRange(queue)
              ? together(exact, start)
              : exact.value(start, Optional.empty(), leftMs, new Stop());
    }
    return found.optimal() ? new Found(exact.payments(found.selection(), leftMs), true) : found;
  }

  private Found together(Exact exact, Selection start) {
    List<Optional<Half>> halves = halves(Division.of(start.queue()));
    Stop stop = new Stop();
    BackgroundWork<Found> beside = BackgroundWork.start(() -> inTurn(exact, start, halves, stop));
    Found own =
        TreeSearch.solve(
            start, () -> leftMs.getAsLong() <= 0 || (beside.isDone() && beside.result().optimal()));
    while (own.optimal() && !beside.waits(ASK_MS)) {
      stop.ask();
    }
    Found others = beside.result();
    Selection best =
        others.selection().isBetterThan(own.selection()) ? others.selection() : own.selection();
    return new Found(best, own.optimal() || others.optimal());
  }

  private static List<Optional<Half>> halves(OptionalInt dividing) {
    return dividing.isEmpty()
        ? List.of(Optional.empty())
        : List.of(
            Optional.of(new Half(dividing.getAsInt(), false)),
            Optional.of(new Half(dividing.getAsInt(), true)));
  }

  /** Solves one half after the other: the result of the first shortens the second. */
  private Found inTurn(Exact exact, Selection start, List<Optional<Half>> halves, Stop stop) {
    Found found = new Found(start, true);
    for (Optional<Half> half : halves) {
      Found next = exact.value(found.selection(), half, leftMs, stop);
      found = new Found(next.selection(), found.optimal() && next.optimal());
    }
    return found;
  }
}
