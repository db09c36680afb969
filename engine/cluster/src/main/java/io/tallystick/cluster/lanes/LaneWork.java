package io.tallystick.cluster.lanes;

import io.tallystick.ordering.raft.TransitTime;

/**
 * The work on the large lane to one peer, behind which its probes wait.
 *
 * @param confirmed grows whenever the peer confirms an entry or a forwarded body
 * @param transitMs how long the next confirmation may take on a slow link
 */
public record LaneWork(long confirmed, long transitMs) {
  public static final LaneWork NONE = new LaneWork(0, 0);

  /** For a lane that may carry the largest messages at any time. */
  public static final LaneWork UNKNOWN = new LaneWork(0, TransitTime.MS_MAX);
}
