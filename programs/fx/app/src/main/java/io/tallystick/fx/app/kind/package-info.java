/** Chooses between a club and a bank's own desk, by the tables in force. */
package io.tallystick.fx.app.kind;
