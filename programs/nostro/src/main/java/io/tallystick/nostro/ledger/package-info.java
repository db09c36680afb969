/**
 * Settlement banks in the ledger: what each kind of entry moves, payment orders with their
 * approvals, and open items. Ids are derived from business events, so a file may be read repeatedly
 * and by several programs at once.
 */
package io.tallystick.nostro.ledger;
