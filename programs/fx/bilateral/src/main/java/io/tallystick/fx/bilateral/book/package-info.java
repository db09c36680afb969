/**
 * The state of a bank's own desk, as it follows from the events. No side effects.
 *
 * <p>Invariant: a counterparty's account has its open payables, less its open receivables, plus the
 * unapplied rest of its receipts. An event that moves money therefore always has its full effect:
 * what a payable or receivable cannot take becomes a receipt.
 */
package io.tallystick.fx.bilateral.book;
