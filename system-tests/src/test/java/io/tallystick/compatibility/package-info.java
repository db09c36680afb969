/** Compares the Java and HTTP interfaces with the baselines of the last release. */
package io.tallystick.compatibility;
