/** The limits of refunds and of their reversals, and the transfers that enforce them. */
package io.tallystick.cards.clearing.refund;
