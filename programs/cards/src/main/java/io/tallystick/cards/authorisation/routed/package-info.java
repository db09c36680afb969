/**
 * Forwards the messages of routed cards to their issuers. It has no sockets, threads or clock of
 * its own; {@link io.tallystick.cards.authorisation.routed.Router} lists the duties of its driver.
 *
 * <p>Invariants, besides those of {@code routed.log}:
 *
 * <ol>
 *   <li>A request's card number is stored (in memory while the folder blocks), then the request is
 *       recorded with its reservation, then it is forwarded. Its answer is recorded before the
 *       acquirer gets it.
 *   <li>Any acceptor may have forwarded a recorded request, so every time-out owes a reversal.
 *   <li>An increment is forwarded only while its authorisation owes nothing, and an advice or a
 *       reversal first times out what is undecided. So the issuer sees changes in the ledger's
 *       order.
 * </ol>
 */
package io.tallystick.cards.authorisation.routed;
