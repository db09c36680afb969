/**
 * Decides what a bank's report means: which statements overlap, which reports are one payment, and
 * which credit a reversal takes back. Balances decide and references only help, since banks do not
 * keep references unique. Pure: nothing here reads or writes the ledger.
 */
package io.tallystick.nostro.match;
