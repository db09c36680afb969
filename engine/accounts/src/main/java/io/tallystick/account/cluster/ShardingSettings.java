package io.tallystick.account.cluster;

/**
 * How a node of a cluster reaches the actors of ordinary accounts.
 *
 * @param sharded whether it sends transfers to an account's one actor in the cluster, rather than
 *     to an actor of its own. It hosts shards either way, so nodes may differ
 * @param silenceMs how long another node may be silent before this one bypasses its actors, and
 *     stops waiting for their responses
 */
public record ShardingSettings(boolean sharded, long silenceMs) {}
