/** Starts and stops the parts of a node: progress, waiting, background work and teardown. */
package io.tallystick.storage.lifecycle;
