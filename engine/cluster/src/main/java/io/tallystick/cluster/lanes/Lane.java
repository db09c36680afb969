package io.tallystick.cluster.lanes;

import io.tallystick.ordering.transport.ArteryTransport;
import java.util.Locale;

/** Artery's three connections from one node to another. Each can fail while the others work. */
public enum Lane {
  /** Akka's own heartbeats, handshakes and system messages. */
  CONTROL,
  /** Votes, Raft's heartbeats, responses, and messages to account actors. */
  ORDINARY,
  /** Log entries, forwarded bodies and batches. */
  LARGE;

  /** Its name in metrics and logs. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** A path whose messages take this lane. Akka responds to a probe even if no actor is there. */
  String probedPath(String group) {
    return switch (this) {
      case CONTROL -> "/system/remote-watcher";
      case ORDINARY -> "/system/" + ArteryTransport.controlActor(group);
      case LARGE -> "/system/" + ArteryTransport.appendActor(group);
    };
  }
}
