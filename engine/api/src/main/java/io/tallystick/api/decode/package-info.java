/**
 * Decoding of request bodies, JSON or binary, into 128-byte request records.
 *
 * <p>Uses {@code protocol}, {@code settlement} and {@code api.format}. A body that cannot become
 * records is refused as a whole, with row, field and rule.
 */
package io.tallystick.api.decode;
