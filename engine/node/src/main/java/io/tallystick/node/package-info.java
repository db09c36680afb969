/**
 * The command line's view of a node: its launcher, a running node, and exit codes.
 *
 * <p>{@link io.tallystick.node.NodeLauncher} is the interface; {@code node.launch} implements it.
 * Nothing here depends on the subpackages.
 */
package io.tallystick.node;
