/**
 * Card clearing beside the ledger: files in, windows netted, members settled. Keeps no records of
 * its own: each step is a transfer whose id is derived from the business event.
 *
 * <p>Packages use each other in one direction: {@code cli} → {@code exchange} → {@code flow} →
 * those that decide: {@code clearing} → {@code fee} → {@code table} → {@code file}, {@code window},
 * {@code statement}, {@code token}; and {@code ledger}, the names. Decisions perform no input or
 * output except on given streams, and do not use the clock.
 *
 * <p>Authorisations over ISO 8583 will be a package beside {@code clearing}: an authorisation is a
 * hold between the same position accounts, and a presentment that names it in {@link
 * io.tallystick.cards.file.Field#AUTHORISATION} posts the hold. {@link
 * io.tallystick.cards.file.Field#MORE} states that further parts of one authorisation follow.
 */
package io.tallystick.cards;
