/** The error codes of this module. */
package io.tallystick.cards.scheme.error;
