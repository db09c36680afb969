/** The options of {@code recover}, {@code restore} and {@code rebuild}. */
package io.tallystick.recovery.options;
