/** Formats schedules, risk and defaults, the members' files and the report of a value date. */
package io.tallystick.fx.club.report;
