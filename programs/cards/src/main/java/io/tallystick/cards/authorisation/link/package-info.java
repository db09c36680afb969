/**
 * The server that answers acquirers' ISO 8583 messages on behalf of issuers.
 *
 * <p>Threads: Netty's read, erase and answer messages; each {@code Batcher}'s sends requests
 * without waiting; a pool reads histories; one follows the cards and tables. Invariant: every
 * approval is on the ledger before it is sent, so any number of acceptors may run, and each may be
 * killed. No decision blocks, and all of them reach the ledger and the time through {@code
 * LedgerCalls} and {@code Timers}, which a simulation replaces.
 */
package io.tallystick.cards.authorisation.link;
