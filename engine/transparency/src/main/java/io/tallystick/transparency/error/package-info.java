/** The error codes of this module. */
package io.tallystick.transparency.error;
