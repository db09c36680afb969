/** Sends a simulated acquirer's traffic on a fixed schedule, and reports its latency. */
package io.tallystick.cards.app.drive;
