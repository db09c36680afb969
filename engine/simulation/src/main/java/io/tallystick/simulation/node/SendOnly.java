package io.tallystick.simulation.node;

import io.tallystick.ordering.RaftReceiver;
import io.tallystick.ordering.RaftTransport;
import io.tallystick.ordering.raft.RaftMessage;
import java.util.function.Consumer;

/** The sending half of a transport; received messages arrive as steps of the node. */
final class SendOnly implements RaftTransport {
  private final Consumer<RaftMessage> network;

  SendOnly(Consumer<RaftMessage> network) {
    this.network = network;
  }

  @Override
  public void start(RaftReceiver receiver) {}

  @Override
  public void send(RaftMessage message) {
    network.accept(message);
  }

  @Override
  public void close() {}
}
