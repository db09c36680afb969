/**
 * Starts nodes and other commands through the launcher script, waits for them and stops them. Local
 * clusters, demonstrations, load tests and campaigns all use it.
 */
package io.tallystick.base.process;
