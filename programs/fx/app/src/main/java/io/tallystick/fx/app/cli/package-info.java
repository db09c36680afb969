/** The commands of {@code ./tallystick fx}. */
package io.tallystick.fx.app.cli;
