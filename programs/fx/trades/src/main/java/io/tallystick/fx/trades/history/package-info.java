/**
 * The desk's state, replayed from its transfers, and the numbered steps that change it. A step is a
 * linked chain that begins with the next number, so that two desks never act on the same view.
 *
 * <p>Invariant: the state follows from the ledger alone. A snapshot only spares reading it.
 */
package io.tallystick.fx.trades.history;
