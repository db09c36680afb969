/** The work that a bank's own desk does by itself, for a server and for a command. */
package io.tallystick.fx.bilateral.round;
