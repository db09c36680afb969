/**
 * Members' pay-ins and pay-outs, and the cash that backs them. The package {@code bank} turns them
 * into orders for settlement banks.
 *
 * <p>Invariant: a pay-out never exceeds the funds received, and never breaks a limit.
 */
package io.tallystick.fx.funding;
