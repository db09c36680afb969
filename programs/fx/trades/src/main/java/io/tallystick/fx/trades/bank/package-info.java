/** The shared part of the connection between a desk and its settlement banks. */
package io.tallystick.fx.trades.bank;
