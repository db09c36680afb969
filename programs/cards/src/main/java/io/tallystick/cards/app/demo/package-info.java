/**
 * The demonstration: a network of four members, their files, and a day of clearing.
 *
 * <p>Uses {@code mailbox}, like an operator. Invariant: the same seed produces the same records.
 */
package io.tallystick.cards.app.demo;
