package io.tallystick.ordering.transport;

import io.tallystick.ordering.raft.RaftMessage;

/**
 * A message between two nodes, with the sender's history.
 *
 * @param history derived from the group's random id and epoch: a node with the log of an earlier
 *     epoch, or of another group with the same name, must not participate
 * @param message the Raft message
 */
public record RaftEnvelope(long history, RaftMessage message) {
  /** Its size between nodes. */
  public int bytes() {
    return RaftMessageCodec.bytes(message);
  }
}
