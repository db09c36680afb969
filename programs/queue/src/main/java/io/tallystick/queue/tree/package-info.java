/**
 * Branch and bound for small queues. Uses {@code queue.payments}, {@code bound} and {@code search}.
 * Pure; randomness is that of a fixed seed, and the end of time comes in as an argument.
 *
 * <p>Every selection settles the bound of the relaxation less its <em>loss</em>: what banks leave
 * of their balances, times their multipliers, and the payments that are decided against their
 * price, amount times price. A bank can lose little only by certain sums of its payments. So the
 * least losses of all banks together make a bound that is mostly near the best selection.
 *
 * <p>Invariant: no bound is below the value of any selection that agrees with the decisions made.
 */
package io.tallystick.queue.tree;
