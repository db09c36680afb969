/**
 * Puts the desk's tables and members' limits in force on the ledger, for all desks. {@code fx.load}
 * reads their files.
 */
package io.tallystick.fx.tables;
