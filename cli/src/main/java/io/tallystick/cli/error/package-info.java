/** The error codes of this module. */
package io.tallystick.cli.error;
