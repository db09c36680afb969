package io.tallystick.cli.cluster;

import io.tallystick.api.status.StatusDocument;
import java.net.URI;

/**
 * State of one node.
 *
 * @param pid of its process; 0 if it is not running
 * @param status response to {@code /v1/status}; null without one
 * @param trouble why it did not respond; empty if it did
 */
public record NodeView(int node, URI url, long pid, StatusDocument status, String trouble) {
  /** Whether it responded. */
  public boolean reachable() {
    return status != null;
  }

  /** {@code leader}, {@code follower}, …; empty if it did not respond. */
  public String role() {
    return reachable() ? status.role() : "";
  }

  public boolean isLeader() {
    return reachable() && status.leads();
  }

  /** Whether it reported that it can settle. */
  public boolean ready() {
    return reachable() && status.ready();
  }

  public long term() {
    return reachable() ? status.term() : 0;
  }

  public long settled() {
    return reachable() ? status.settledHeight() : 0;
  }

  public long applied() {
    return reachable() ? status.appliedHeight() : 0;
  }

  public long sealed() {
    return reachable() ? status.sealedHeight() : 0;
  }

  public long journalled() {
    return reachable() ? status.journalledHeight() : 0;
  }

  /** Header hash of its newest sealed batch; empty before the first one. */
  public String head() {
    return reachable() ? status.sealedHash() : "";
  }
}
