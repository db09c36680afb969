/** The error codes of this module. */
package io.tallystick.nostro.error;
