/**
 * Liquidity saving: selects payments of a queue that settle together. This package chooses the
 * method. It uses {@code base} and its subpackages except {@code cli}.
 *
 * <p>Invariant: a selection leaves no bank with a negative balance, which is verified in {@code
 * long} arithmetic before it is returned.
 */
package io.tallystick.queue;
