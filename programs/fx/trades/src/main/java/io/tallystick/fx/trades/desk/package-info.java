/** Joins capture, matching, history and tables for both kinds of desk. */
package io.tallystick.fx.trades.desk;
