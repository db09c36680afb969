/**
 * Cooperation of a cluster's nodes: forming a group, joining it, fetching missing history, and
 * membership.
 *
 * <p>Uses {@code ordering}, {@code cluster}, {@code storage.replay} and {@code storage.folder}.
 * Only one of the listed nodes forms a group, and only if all of them are reachable and empty. Raft
 * membership is independent of the Akka cluster.
 */
package io.tallystick.node.cluster;
