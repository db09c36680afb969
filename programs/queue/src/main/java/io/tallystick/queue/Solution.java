package io.tallystick.queue;

import io.tallystick.queue.payments.Selection;

/**
 * The result of solving a queue, with an upper bound on any selection.
 *
 * @param bound upper bound on the value of any selection, in minor units
 * @param optimal whether no selection in the requested order settles more value
 * @param runMs time that the method took, without reading and writing
 */
public record Solution(Selection selection, long bound, boolean optimal, long runMs) {
  /** Largest possible distance from the optimum, as a fraction of the bound. */
  public double gap() {
    return bound == 0 ? 0 : (double) (bound - selection.value()) / bound;
  }
}
