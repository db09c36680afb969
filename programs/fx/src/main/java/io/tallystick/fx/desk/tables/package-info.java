/**
 * The desk's tables on the ledger, shared by all desks. Uses {@code fx.ledger} and {@code
 * program.ledger}.
 */
package io.tallystick.fx.desk.tables;
