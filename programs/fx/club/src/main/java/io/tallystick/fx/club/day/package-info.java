/** Opens and closes value dates. The package {@code scheduled} does so by the clock. */
package io.tallystick.fx.club.day;
