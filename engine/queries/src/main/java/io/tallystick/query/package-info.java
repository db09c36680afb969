/**
 * Reads from the ledger, between two batches, and from the local files.
 *
 * <p>Uses {@code pipeline}, {@code ledger}, {@code batch} and {@code persistence} without changing
 * them. Results after a read barrier include everything settled before the query.
 */
package io.tallystick.query;
