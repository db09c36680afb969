/** Formats nets, payments and exposure for commands. */
package io.tallystick.fx.bilateral.report;
