/**
 * The procedure for a bank that does not pay, on the ledger. Uses {@code fx.defaults.book}, {@code
 * fx.desk.position} and {@code fx.history}.
 *
 * <p>Invariant: no step touches a nostro account, and each leaves the sum of the members' balances,
 * debts and uncollected loss shares unchanged in every currency.
 */
package io.tallystick.fx.defaults;
