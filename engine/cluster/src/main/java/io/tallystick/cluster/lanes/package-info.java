/** Probes Artery's connections to other nodes, and replaces the dead ones. */
package io.tallystick.cluster.lanes;
