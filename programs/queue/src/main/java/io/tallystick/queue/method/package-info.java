/**
 * The methods that need no solver: first in, first out; pairs of banks; all banks with the order
 * kept. Uses {@code base} and {@code queue.payments}. Pure.
 *
 * <p>Invariant: each method leaves no bank short, and with {@link
 * io.tallystick.queue.payments.Order#KEPT} no bank's payment settles before an earlier one.
 */
package io.tallystick.queue.method;
