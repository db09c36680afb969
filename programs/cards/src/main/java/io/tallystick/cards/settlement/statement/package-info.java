/**
 * Statements of a member in one currency of a window: camt.053.001.08, and a CSV with every record.
 *
 * <p>Uses {@code ledger} and {@code file}. Invariants: a statement is derived only from settled
 * transfers and their notes, so it always has the same bytes; the opening balance and the entries
 * add up to the closing balance.
 */
package io.tallystick.cards.settlement.statement;
