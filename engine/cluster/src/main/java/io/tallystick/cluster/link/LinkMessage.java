package io.tallystick.cluster.link;

import io.tallystick.ordering.transport.RaftEnvelope;

/** A message on a direct link. */
sealed interface LinkMessage {
  /** The first message of each side; the one that dialled begins. */
  record Hello(int from, int to, long history) implements LinkMessage {}

  /** Shows that an idle link works. */
  record Probe(PeerClocks.Stamp stamp) implements LinkMessage {}

  record Raft(PeerClocks.Stamp stamp, RaftEnvelope envelope) implements LinkMessage {}
}
