/** Turns the verdicts on a bank's statements and notices into transfers. */
package io.tallystick.nostro.booking;
