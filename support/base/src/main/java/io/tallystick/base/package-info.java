/**
 * Checks of invariants, the only error type, little-endian numbers, and threads.
 *
 * <p>Every module may use this package. It depends only on the JDK and keeps no state.
 */
package io.tallystick.base;
