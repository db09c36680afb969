/**
 * The server that answers acquirers' ISO 8583 messages on behalf of issuers.
 *
 * <p>Threads: Netty's read and erase messages; {@code RowBatcher}'s submit; a pool reads histories;
 * one follows the cards and tables. Invariant: every approval is on the ledger before it is sent,
 * so any number of acceptors may run, and each may be killed.
 */
package io.tallystick.cards.acceptor;
