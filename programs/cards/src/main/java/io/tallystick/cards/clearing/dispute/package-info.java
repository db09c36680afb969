/**
 * Disputes: the cases of a sale, their deadlines, and the transfers of a step.
 *
 * <p>Invariants: the steps of a sale are numbered without gaps, and a step's chain takes its
 * number, so each was judged against all earlier ones; the chargebacks of a sale never exceed it; a
 * sale is either reversed or disputed.
 */
package io.tallystick.cards.clearing.dispute;
