/**
 * Routed authorisations as the ledger has them, for acceptors, clearing and pages.
 *
 * <p>A routed card has no account. Each authorisation is a log of numbered steps whose ids follow
 * from its card, acquirer and network id. Invariants:
 *
 * <ol>
 *   <li>A writer takes the number after the last step that it has read. So no step rests on an
 *       outdated read, and a request has one decision.
 *   <li>A step, its change of the reservation and the message that it owes are one chain.
 *   <li>A reservation is no approval, and is never posted.
 *   <li>At most one request of an authorisation is undecided.
 * </ol>
 */
package io.tallystick.cards.authorisation.routed.log;
