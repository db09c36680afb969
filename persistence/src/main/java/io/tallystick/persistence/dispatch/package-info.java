/** Names for the threads of a node's actor systems: the journal's two, and the node's own. */
package io.tallystick.persistence.dispatch;
