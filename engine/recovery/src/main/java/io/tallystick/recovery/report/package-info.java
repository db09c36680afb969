/** The plan that {@code recover} prints. */
package io.tallystick.recovery.report;
