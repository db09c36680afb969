/**
 * Settles matched trades payment versus payment: which of them can settle, alone or as a set, the
 * chains that move their money, and what to do when the ledger refuses a row.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>After every chain, the risk tests hold for each bank in it.
 *   <li>If all dues of a value date are paid, one run settles all its matched trades.
 *   <li>Before the close, no run raises a due of the value date whose trades it settles, unless it
 *       settles them all.
 * </ol>
 */
package io.tallystick.fx.club.settle;
