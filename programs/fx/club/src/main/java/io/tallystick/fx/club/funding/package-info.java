/**
 * Members' pay-ins and pay-outs, and the cash that backs them. {@code ClubBank} turns them into
 * orders for settlement banks.
 *
 * <p>Invariant: a pay-out never exceeds the funds received, and never breaks a limit.
 */
package io.tallystick.fx.club.funding;
