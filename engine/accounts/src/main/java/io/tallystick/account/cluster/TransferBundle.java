package io.tallystick.account.cluster;

import akka.actor.Address;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Body;
import java.util.List;

/**
 * What one node has for another about ordinary accounts. An empty bundle is a heartbeat.
 *
 * @param run identifies the sender's run; random
 * @param toRun the receiver's run as the sender knows it; 0 if it knows none
 * @param sentNanos the sender's {@link System#nanoTime()}
 * @param accepts whether the sender accepts transfers; false once it is stopping
 */
record TransferBundle(
    Address from, long run, long toRun, long sentNanos, boolean accepts, List<Item> items)
    implements ShardWatch.Message {
  sealed interface Item permits Transfer, RemoteAnswer, Moving {}

  /**
   * A transfer for an account's actor on the receiving node.
   *
   * @param sequence identifies its response
   * @param deadlineNanos on the sender's clock
   */
  record Transfer(Id account, long sequence, long deadlineNanos, Body body) implements Item {}

  /** A shard is about to be handed off. */
  record Moving(int shard) implements Item {}
}
