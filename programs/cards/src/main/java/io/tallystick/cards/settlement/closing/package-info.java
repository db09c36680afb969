/**
 * Windows: nets at a close, the states of a window, and the chains that settle it.
 *
 * <p>Invariants: the nets of a window add up to zero; each numbered state has one id, so that of
 * two concurrent changes one succeeds; a settlement is one chain, and no member is paid in part.
 */
package io.tallystick.cards.settlement.closing;
