/**
 * A real ledger for JUnit tests, in the test's process. Begin with {@link
 * io.tallystick.testkit.TallystickExtension}.
 */
package io.tallystick.testkit;
