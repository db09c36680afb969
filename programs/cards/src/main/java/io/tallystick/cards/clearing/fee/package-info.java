/**
 * Interchange and scheme fees: selection of the row and calculation.
 *
 * <p>Uses {@code table}. Invariants: a fee is exact until it is rounded, and rounded once, half to
 * even; the same transaction under the same tables on the same day has the same fee.
 */
package io.tallystick.cards.clearing.fee;
