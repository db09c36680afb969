/**
 * The two Disruptor pipelines of a node. One combines requests into proposals; the other applies
 * settled entries to the ledger and seals them in batches.
 *
 * <p>Uses {@code ordering}, {@code ledger}, {@code batch} and {@code persistence}, but neither HTTP
 * nor settings. Each stage has one thread, and only the apply stage accesses the ledger. Every
 * settled entry is applied once, in the order of the log.
 */
package io.tallystick.pipeline;
