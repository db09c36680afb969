/**
 * Payment orders in the ledger, from their request to the bank's last answer, and the projection
 * that finds them.
 */
package io.tallystick.nostro.orderbook;
