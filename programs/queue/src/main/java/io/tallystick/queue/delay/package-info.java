/**
 * Simulates a day of payments with different liquidity, and charts the delay. Uses {@code
 * queue.payments}, {@code queue.method} and {@code queue.search}. Pure.
 *
 * <p>Invariant: a payment settles once and after it was entered; no bank is ever short.
 */
package io.tallystick.queue.delay;
