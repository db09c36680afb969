/**
 * A queue of payments as plain numbers, and selections of it. Uses {@code base} alone.
 *
 * <p>Invariant: all amounts and balances of a queue together are at most 2^62, so that no sum of
 * any selection overflows a {@code long}.
 */
package io.tallystick.queue.payments;
