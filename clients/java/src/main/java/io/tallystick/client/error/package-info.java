/** The error codes of this module. */
package io.tallystick.client.error;
