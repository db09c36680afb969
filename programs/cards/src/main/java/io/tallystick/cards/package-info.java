/**
 * Card clearing beside the ledger: authorisations and files in, windows netted, members settled.
 * Keeps no records of its own: each step is a transfer whose id is derived from the business event,
 * so a program that is killed at any point can continue after a restart.
 *
 * <p>Packages use each other in one direction: {@code app} → {@code settlement} → {@code clearing}
 * → {@code authorisation} → {@code scheme}. Within a package, the classes that decide are not given
 * the ledger, and do not use the clock.
 *
 * <p>An authorisation is a hold between a card's account and its issuer's {@code iss:} account. It
 * never touches a position, whose every transfer appears on statements. The presentment posts it in
 * the chain that moves the positions.
 */
package io.tallystick.cards;
