/**
 * The clearing file TCF1: reading, checking, writing, and the result file. Works on bytes, line by
 * line, in memory that does not grow with the file.
 *
 * <p>Uses {@code base} alone. Invariants: a file whose totals differ from its trailer is refused
 * before any record is validated; a record becomes a {@link
 * io.tallystick.cards.scheme.file.Presentment}, a {@link
 * io.tallystick.cards.scheme.file.DisputeRecord} or a {@link
 * io.tallystick.cards.scheme.file.Rejection}, never neither; no object outside this package, and no
 * message, contains a card number.
 */
package io.tallystick.cards.scheme.file;
