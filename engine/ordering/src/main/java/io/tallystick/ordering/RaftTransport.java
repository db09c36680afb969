package io.tallystick.ordering;

import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.RaftSettings;
import java.util.List;

/**
 * Carries messages between replicas. It may lose, delay, duplicate and reorder them, but not change
 * them. {@link RaftMessage#bulk} messages may use a separate connection, so that votes and
 * heartbeats never wait behind payload.
 */
public interface RaftTransport extends AutoCloseable {
  /** Starts receiving. */
  void start(RaftReceiver receiver);

  /**
   * Sends to {@code message.to()} and returns immediately; the message may be lost. Called by one
   * thread at a time. {@link RaftMessage#bulk} messages to the same receiver should keep their
   * order.
   */
  void send(RaftMessage message);

  /** Describes every limit of the transport that these settings exceed; empty if there is none. */
  default List<String> problems(RaftSettings raft) {
    return List.of();
  }

  @Override
  void close();
}
