/** The options of {@code recover} and {@code archive mirror}. */
package io.tallystick.recovery.options;
