/**
 * The connection to settlement banks: statements and notices in, payment orders out, and a
 * reconciliation of both with the ledger. Card clearing and the currency desk use it for their own
 * nostro accounts.
 *
 * <p>Decisions are pure ({@code message}, {@code match}, {@code order}); {@code ledger} turns them
 * into transfers.
 */
package io.tallystick.nostro;
