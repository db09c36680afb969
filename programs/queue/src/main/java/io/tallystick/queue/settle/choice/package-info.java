/**
 * Selects payments that settle together. Uses {@code settle.payment} and the solver in {@code
 * queue}.
 *
 * <p>Invariant: a selection leaves no bank short and overtakes no urgent or high payment.
 */
package io.tallystick.queue.settle.choice;
