/**
 * The base of every currency desk: the book of trades, matching, calendars, tables and history. Its
 * only state is on the ledger: each step is a transfer whose id is derived from what it does. Begin
 * at {@code desk.Desk}.
 */
package io.tallystick.fx.trades;
