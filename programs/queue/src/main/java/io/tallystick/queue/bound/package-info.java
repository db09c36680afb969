/**
 * An upper bound of what any selection can settle. Uses {@code base} and {@code queue.payments}.
 * Pure.
 *
 * <p>Invariant: the bound holds whatever the multipliers are, since it is evaluated exactly for
 * those that were found.
 */
package io.tallystick.queue.bound;
