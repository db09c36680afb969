/**
 * Payment orders to settlement banks: their text in the ledger, which two people approve, their
 * file (pacs.009.001.08 with head.001.001.02) and their states.
 */
package io.tallystick.nostro.order;
