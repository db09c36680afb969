package io.tallystick.cluster.lanes;

import java.util.List;
import java.util.Locale;

/** Artery's three connections from one node to another. Each can fail while the others work. */
public enum Lane {
  /** Akka's own heartbeats, handshakes and system messages. */
  CONTROL,
  /** Votes, Raft's heartbeats, responses, and messages to account actors. */
  ORDINARY,
  /** Forwarded bodies, batches, and log entries that have no direct link. */
  LARGE;

  /** Its name in metrics and logs. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Actors whose messages take this lane. Every replica and gateway has one of them from its start.
   */
  List<String> probedPaths(String group) {
    return switch (this) {
      case CONTROL -> List.of("/system/remote-watcher");
      case ORDINARY -> List.of("/system");
      case LARGE -> List.of("/system/batches-" + group, "/system/forward-large-" + group);
    };
  }
}
