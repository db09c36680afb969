/** Loads files from settlement banks into the ledger. */
package io.tallystick.nostro.load;
