package io.tallystick.ordering;

import io.tallystick.ordering.raft.RaftMessage;

/**
 * Takes the messages that a {@link RaftTransport} brings for this replica; {@code OrderingActor}
 * puts them into its mailbox.
 */
@FunctionalInterface
public interface RaftReceiver {
  /**
   * Called as a message arrives, on any thread of the transport, and returns at once. The same
   * message may arrive twice, or out of order.
   */
  void receive(RaftMessage message);
}
