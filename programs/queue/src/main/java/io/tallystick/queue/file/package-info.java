/**
 * Queues and results as JSON. Uses {@code base}, {@code queue} and {@code queue.payments}.
 *
 * <p>Invariant: a file is read as intended, or refused with the scenario and payment.
 */
package io.tallystick.queue.file;
