package io.tallystick.cluster.forward;

import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.cluster.outbox.Outboxes;

/** What a replica's parts share to exchange transfers with the other nodes. */
public record PeerLinks(Connectivity connectivity, Outboxes outboxes, DirectAnswers directAnswers) {
  public PeerLinks(Connectivity connectivity, Outboxes outboxes) {
    this(connectivity, outboxes, new DirectAnswers());
  }
}
