/**
 * The events that the queue records, each with its code, id and note. Uses {@code settle.payment}
 * and {@code settle.chain}. Pure.
 */
package io.tallystick.queue.settle.event;
