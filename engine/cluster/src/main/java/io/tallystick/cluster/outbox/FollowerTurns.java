package io.tallystick.cluster.outbox;

import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets two followers take turns under load. A commit needs only one of them, so the other gets the
 * entry together with the next one: each then has half the messages and fsyncs.
 *
 * <p>An entry waits only while the other follower has acknowledged all that it was sent before, so
 * commits do not depend on one that is slow, distant or dead. If that follower fails just then, one
 * commit is late by at most {@link Outbox#NEXT_MESSAGE_NANOS}. Thread-safe.
 */
final class FollowerTurns {
  /** With more, a commit needs more than one; with fewer, there is no choice. */
  private static final int FOLLOWERS = 2;

  /** The last entries in each state, by index. */
  private static final class Follower {
    private long deferred;
    private long sent;
    private long sentBefore;
    private long acknowledged;

    /** Whether it gets this entry at once, and has kept up with all earlier ones. */
    boolean covers(long previousIndex, long index) {
      boolean isFollowing = Math.max(deferred, sent) >= previousIndex;
      return isFollowing
          && deferred != index
          && acknowledged >= (sent == index ? sentBefore : sent);
    }
  }

  private final Map<ReplicaId, Follower> followers = new HashMap<>();
  private long term;

  /**
   * Decides whether a request with entries waits for the next one to that follower.
   *
   * @param mayWait whether it is small, and another will follow soon
   */
  synchronized boolean defers(RaftMessage.AppendRequest request, boolean mayWait) {
    if (request.term() != term) {
      term = request.term();
      followers.clear();
    }
    long index = request.previousIndex() + request.entries().size();
    Follower follower = followers.computeIfAbsent(request.to(), first -> new Follower());
    boolean hadTheLastTurn = follower.deferred <= follower.sent;
    if (mayWait && hadTheLastTurn && otherCovers(follower, request.previousIndex(), index)) {
      follower.deferred = index;
      return true;
    }
    follower.sentBefore = follower.sent;
    follower.sent = index;
    return false;
  }

  private boolean otherCovers(Follower follower, long previousIndex, long index) {
    return followers.size() == FOLLOWERS
        && followers.values().stream()
            .anyMatch(other -> other != follower && other.covers(previousIndex, index));
  }

  synchronized void acknowledged(RaftMessage.AppendAccepted accepted) {
    Follower follower = followers.get(accepted.from());
    if (follower != null && accepted.term() == term) {
      follower.acknowledged = Math.max(follower.acknowledged, accepted.matchIndex());
    }
  }
}
