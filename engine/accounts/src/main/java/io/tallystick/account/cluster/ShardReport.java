package io.tallystick.account.cluster;

import akka.actor.Address;
import io.tallystick.account.AccountMessage;

/**
 * A witness's report of its shard's node.
 *
 * @param round of the query
 */
record ShardReport(int shard, long round, Address home)
    implements AccountMessage, ShardWatch.Message {}
