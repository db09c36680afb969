/** The plans and results that {@code recover}, {@code restore} and {@code rebuild} print. */
package io.tallystick.recovery.report;
