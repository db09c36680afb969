/** Formats trades and amounts for people and programs. */
package io.tallystick.fx.trades.report;
