/** The error codes of this module. */
package io.tallystick.fx.trades.error;
