/**
 * The actors of guarded accounts on several nodes: Akka Cluster Sharding, and the encoding of
 * commands and responses.
 *
 * <p>Uses {@code account}, {@code account.guard} and {@code cluster.wire}. A command is sent only
 * to a shard that has responded since the last change of the cluster; any other command fails and
 * was certainly not sent. Sharding only places actors. An actor's claim in the ledger decides
 * whether it may debit an account.
 */
package io.tallystick.account.cluster;
