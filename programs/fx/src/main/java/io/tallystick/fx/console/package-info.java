/** The pages of the currency desk for a browser. */
package io.tallystick.fx.console;
