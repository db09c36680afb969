/** The events that only a club records on the ledger. Pure. */
package io.tallystick.fx.club.event;
