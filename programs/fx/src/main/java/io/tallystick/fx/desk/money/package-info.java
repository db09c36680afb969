/**
 * Funding payments, pay-outs, and limits with their tables. Uses {@code fx.desk.position}, {@code
 * fx.desk.turn}, {@code fx.ledger} and {@code program.ledger}.
 *
 * <p>Invariant: a pay-out never exceeds the funds received, and never breaks a limit.
 */
package io.tallystick.fx.desk.money;
