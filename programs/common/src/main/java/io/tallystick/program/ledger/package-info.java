/**
 * The ledger's interface for programs: transfers, balances and searches.
 *
 * <p>Uses {@code base}, {@code protocol}, and the client's values for balances and results. Ids are
 * derived from business events. So a program that was killed or runs twice repeats its steps
 * without effect, and needs no state of its own.
 */
package io.tallystick.program.ledger;
