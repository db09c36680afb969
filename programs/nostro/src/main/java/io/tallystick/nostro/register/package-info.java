/**
 * The record of a nostro account in the ledger: the transfers and notes that store the bank's
 * reports, and the projection that reads them back.
 */
package io.tallystick.nostro.register;
