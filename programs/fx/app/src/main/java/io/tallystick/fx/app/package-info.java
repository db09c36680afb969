/** The commands and pages of the currency desk. No other module knows both kinds of desk. */
package io.tallystick.fx.app;
