package io.tallystick.recovery;

import io.tallystick.storage.folder.GroupIdentity;
import java.util.List;
import java.util.Optional;

/**
 * The result of asking the other nodes of a cluster who they are.
 *
 * @param peers every other node of the list
 * @param majority the history with which a majority of the voters runs; empty if there is none
 */
public record PeerAnswers(List<Peer> peers, Optional<GroupIdentity> majority) {
  /** Of a single node. */
  public static final PeerAnswers NONE = new PeerAnswers(List.of(), Optional.empty());

  public PeerAnswers {
    peers = List.copyOf(peers);
  }
}
