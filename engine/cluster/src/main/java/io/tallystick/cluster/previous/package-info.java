/**
 * Reads what only nodes of 0.8 send, which share a cluster with this release during a rolling
 * upgrade. Nothing here is ever written.
 */
package io.tallystick.cluster.previous;
