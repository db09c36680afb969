/** The parts of pages that both kinds of desk share. */
package io.tallystick.fx.app.console;
