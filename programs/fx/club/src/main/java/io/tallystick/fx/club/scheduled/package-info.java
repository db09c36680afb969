/**
 * The day that {@code fx serve} keeps: opening, late instalments, the close, the report and the
 * pay-outs. Progress is on the ledger, so a restarted or second server continues it.
 */
package io.tallystick.fx.club.scheduled;
