/**
 * The three tests that a member's balances must pass after each settled trade, in exact arithmetic.
 * Pure.
 *
 * <p>Invariant: haircuts and rounding never overvalue a long balance or undervalue a short one.
 */
package io.tallystick.fx.club.risk;
