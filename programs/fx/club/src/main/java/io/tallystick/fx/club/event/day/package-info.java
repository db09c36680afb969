/** The records of scheduled value dates and their rounds of pay-outs. */
package io.tallystick.fx.club.event.day;
