/** The pages of a bank's own desk. */
package io.tallystick.fx.app.console.own;
