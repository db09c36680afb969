/** Formats trades, schedules and risk for people and programs, and the report of a value date. */
package io.tallystick.fx.report;
