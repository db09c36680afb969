/** A simulated day of six banks, from their tables and trades to settlement. */
package io.tallystick.fx.app.demo;
