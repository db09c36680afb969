/**
 * The operator's tables: members, BINs, interchange, scheme fees, caps, settlement days, closes,
 * funding, reasons of disputes.
 *
 * <p>Uses {@code file} for kinds, entries and names of members, {@code ledger} for the transfers in
 * which tables are kept, and the table reader of module {@code tables}. Invariants: at most one row
 * of a table applies to a transaction, since overlapping rows are refused; a table's version is the
 * SHA-256 of its canonical text, which does not depend on how the file was saved.
 */
package io.tallystick.cards.scheme.table;
