/** What both kinds of desk show to their settlement banks. */
package io.tallystick.fx.trades.bank;
