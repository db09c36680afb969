/**
 * Solves queues with CP-SAT of OR-Tools. Uses {@code base}, {@code queue.payments} and the native
 * library, which not every platform has: without it nothing here can be created.
 *
 * <p>Invariant: the solver's result is only a proposal. It becomes a selection through {@link
 * io.tallystick.queue.payments.Selection#check}.
 */
package io.tallystick.queue.sat;
