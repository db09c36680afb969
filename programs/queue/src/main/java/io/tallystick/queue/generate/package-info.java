/**
 * Generates large queues from a seed. Uses {@code queue.payments}. Pure: the same settings make the
 * same queue on every machine.
 */
package io.tallystick.queue.generate;
