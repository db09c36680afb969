/**
 * Searches for large selections without a solver: starts from the relaxation, then applies chains
 * of exchanges. Uses {@code base}, {@code queue.payments} and {@code queue.bound}. Randomness and
 * the time limit are arguments.
 *
 * <p>Invariant: between two calls no bank is short.
 */
package io.tallystick.queue.search;
