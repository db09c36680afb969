/**
 * Loads the native library for signatures. It belongs to this module so that clients do not depend
 * on it.
 */
package io.tallystick.node.crypto;
