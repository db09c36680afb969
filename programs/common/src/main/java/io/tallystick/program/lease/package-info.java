/**
 * Chooses the active server of a program by a lease on the ledger. The lease decides who works on
 * files and sessions. No booking depends on it: ids alone prevent duplicates.
 */
package io.tallystick.program.lease;
