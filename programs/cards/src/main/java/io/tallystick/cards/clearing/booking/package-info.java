/**
 * The way of a member's file: each record is parsed, decided, booked and reported. Begin at {@link
 * io.tallystick.cards.clearing.booking.FileClearing}.
 *
 * <p>Invariant: all state is in the ledger, so a file that is cleared again has the same result.
 */
package io.tallystick.cards.clearing.booking;
