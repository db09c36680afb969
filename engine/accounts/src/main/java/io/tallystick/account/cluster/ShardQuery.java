package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountMessage;

/**
 * Asks a shard's witness for its location.
 *
 * @param asker receives the response
 * @param round of {@link ShardLocations}
 * @param here the node on which this object exists; not serialised
 */
record ShardQuery(ActorRef<ShardReport> asker, int shard, long round, Address here)
    implements AccountCommand, AccountMessage {
  ShardReport answer() {
    return new ShardReport(shard, round, here);
  }
}
