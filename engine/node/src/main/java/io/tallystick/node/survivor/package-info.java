/** Starts a new epoch from the only data folder that a group has left. */
package io.tallystick.node.survivor;
