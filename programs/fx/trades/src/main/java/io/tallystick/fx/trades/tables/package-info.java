/**
 * Puts the desk's tables and members' limits in force on the ledger, for all desks. {@code load}
 * reads their files.
 */
package io.tallystick.fx.trades.tables;
