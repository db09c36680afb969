package io.tallystick.ordering.raft;

import java.util.ArrayDeque;
import java.util.Deque;

/** The leader's view of a follower's log, and the messages in flight to it. */
final class Progress {
  enum Mode {
    /** The point at which the logs diverge is unknown: one message at a time. */
    PROBE,
    /** The logs agree: messages are sent without waiting, up to the window. */
    REPLICATE,
    /** Requires entries no longer in the log. */
    SNAPSHOT
  }

  private record InFlight(long lastIndex, long bytes) {}

  /** Messages without a response, oldest first; empty unless {@code mode} is REPLICATE. */
  private final Deque<InFlight> inFlight = new ArrayDeque<>();

  private long inFlightBytes;

  Mode mode = Mode.PROBE;

  /** The follower's log equals the leader's up to this index. Never decreases. */
  long match;

  /** First entry of the next message; always above {@code match}. */
  long next;

  /** Whether a probe is in flight; only in mode PROBE. */
  boolean probeSent;

  /** Its payload. */
  long probeBytes;

  /** Whether it responded since the last quorum check. */
  boolean active = true;

  boolean everHeard;

  /** When it last responded; valid once {@code everHeard}. */
  long heardNanos;

  /** The newest round of heartbeats with a response. */
  long round;

  /** The newest commit index sent to it. */
  long commitSent;

  Progress(long next) {
    this.next = next;
  }

  /** The follower responded. */
  void heard(long nowNanos) {
    active = true;
    everHeard = true;
    heardNanos = nowNanos;
  }

  void sent(long lastIndex, long bytes) {
    inFlight.add(new InFlight(lastIndex, bytes));
    inFlightBytes += bytes;
  }

  long unconfirmedBytes() {
    return inFlightBytes + probeBytes;
  }

  boolean windowIsFull(RaftSettings settings) {
    return inFlight.size() >= settings.followerWindowAppends()
        || inFlightBytes >= settings.followerWindowBytes();
  }

  /** Remaining size of the window in bytes. */
  long windowBytesLeft(RaftSettings settings) {
    return settings.followerWindowBytes() - inFlightBytes;
  }

  private void forgetOldestInFlight() {
    InFlight oldest = inFlight.poll();
    if (oldest != null) {
      inFlightBytes -= oldest.bytes();
    }
  }

  /** The follower has everything up to this index; returns whether that is new. */
  boolean matched(long index) {
    boolean news = index > match;
    match = Math.max(match, index);
    next = Math.max(next, match + 1);
    while (!inFlight.isEmpty() && inFlight.peek().lastIndex() <= match) {
      forgetOldestInFlight();
    }
    if (mode != Mode.REPLICATE && (news || match == next - 1)) {
      enter(Mode.REPLICATE, match + 1);
      return true;
    }
    return news;
  }

  void enter(Mode newMode, long newNext) {
    mode = newMode;
    next = Math.max(newNext, match + 1);
    probeSent = false;
    probeBytes = 0;
    inFlight.clear();
    inFlightBytes = 0;
  }
}
