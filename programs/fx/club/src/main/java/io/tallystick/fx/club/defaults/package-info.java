/**
 * The procedure for a bank that does not pay, on the ledger.
 *
 * <p>Invariant: no step touches a nostro account, and each leaves the sum of the members' balances,
 * debts and uncollected loss shares unchanged in every currency.
 */
package io.tallystick.fx.club.defaults;
