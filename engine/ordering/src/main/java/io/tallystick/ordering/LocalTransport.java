package io.tallystick.ordering;

import io.tallystick.base.Checks;
import io.tallystick.ordering.raft.RaftMessage;

/** The transport of a single replica, which never sends anything. */
final class LocalTransport implements RaftTransport {
  @Override
  public void start(RaftReceiver receiver) {}

  @Override
  public void send(RaftMessage message) {
    Checks.that(false, "a group of one sends nothing: " + message);
  }

  @Override
  public void close() {}
}
