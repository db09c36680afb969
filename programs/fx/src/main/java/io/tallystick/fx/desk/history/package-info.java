/**
 * The desk's state: trades, last step and value dates, replayed from the ledger's transfers. Uses
 * {@code fx.trade}, {@code fx.ledger} and {@code program.ledger}.
 *
 * <p>Invariant: the state follows from the ledger alone. A snapshot only spares reading it.
 */
package io.tallystick.fx.desk.history;
