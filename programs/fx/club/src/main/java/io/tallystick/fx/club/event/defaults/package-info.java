/**
 * The events of the default procedure: operators' orders, the money that they move, and the records
 * from which the book of defaults is replayed. Those that the payment queue also reads are in
 * {@code program.event.standing}. Pure.
 *
 * <p>Invariant: a record states a value, never a difference, so applying it twice has no effect.
 */
package io.tallystick.fx.club.event.defaults;
