/** Reads the events of both kinds of desk. */
package io.tallystick.fx.app.event;
