/**
 * The actors of accounts on several nodes: Akka Cluster Sharding, and the encoding of commands and
 * responses.
 *
 * <p>Uses {@code account}, {@code account.guard} and {@code cluster.wire}. A command is sent only
 * to a shard that has responded since the last change of the cluster; otherwise a guarded account's
 * command fails without having been sent, and an ordinary account's transfer goes straight to the
 * ledger. Sharding only places actors. A claim in the ledger decides whether one may debit a
 * guarded account.
 */
package io.tallystick.account.cluster;
