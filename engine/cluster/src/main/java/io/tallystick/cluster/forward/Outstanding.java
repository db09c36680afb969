package io.tallystick.cluster.forward;

import io.tallystick.base.TallystickException;
import io.tallystick.cluster.forward.LeaderView.Leader;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Forwarded bodies without a response, and the decision when to give them up. Giving up always
 * means that the outcome is unknown. Not thread-safe.
 */
final class Outstanding {
  /**
   * Extra time for the leader's response after the deadline, at which it refuses what it has not
   * proposed.
   */
  private static final long ANSWER_GRACE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long NOT_LOST = Long.MIN_VALUE;

  private final long leaderLostGraceNs;
  private final Map<Long, Waiting> waiting = new LinkedHashMap<>();

  Outstanding(long leaderLostGraceMs) {
    this.leaderLostGraceNs = TimeUnit.MILLISECONDS.toNanos(leaderLostGraceMs);
  }

  private static final class Waiting {
    private final Body body;
    private final long deadlineNanos;
    private final Leader sentTo;

    private final CompletableFuture<Outcome> reply;
    private long lostSinceNanos = NOT_LOST;

    private Waiting(
        Body body, long deadlineNanos, Leader sentTo, CompletableFuture<Outcome> reply) {
      this.body = body;
      this.deadlineNanos = deadlineNanos;
      this.sentTo = sentTo;
      this.reply = reply;
    }
  }

  record GivenUp(CompletableFuture<Outcome> reply, TallystickException reason) {}

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void add(
      long sequence,
      Body body,
      long deadlineNanos,
      Leader sentTo,
      CompletableFuture<Outcome> reply) {
    waiting.put(sequence, new Waiting(body, deadlineNanos, sentTo, reply));
  }

  /** Handles a response; ignored if its body is no longer waiting. */
  void answered(long sequence, Outcome outcome) {
    Waiting asked = waiting.remove(sequence);
    if (asked == null) {
      return;
    }
    boolean fits =
        outcome.results().length == asked.body.rows()
            && (outcome.balances() != null) == asked.body.balances();
    if (fits) {

      asked.reply.complete(outcome);
    } else {
      asked.reply.completeExceptionally(
          ForwardErrors.unknown("the leader's response does not match the body"));
    }
  }

  void refused(long sequence, TallystickException reason) {
    Waiting asked = waiting.remove(sequence);
    if (asked != null) {
      asked.reply.completeExceptionally(reason);
    }
  }

  /**
   * Removes and returns bodies past their deadline, and those sent to a leader that is unreachable
   * or was replaced some time ago. While the leader is unknown, none counts as replaced.
   */
  List<GivenUp> giveUp(long nowNanos, LeaderView leaders) {
    Leader leader = leaders.leader();
    List<GivenUp> lost = new ArrayList<>();
    Iterator<Waiting> all = waiting.values().iterator();
    while (all.hasNext()) {
      Waiting asked = all.next();
      String why =
          leaders.reaches(asked.sentTo.node())
              ? reason(asked, nowNanos, leader)
              : "the leader is unreachable";
      if (why != null) {
        all.remove();
        lost.add(new GivenUp(asked.reply, ForwardErrors.unknown(why)));
      }
    }
    return lost;
  }

  private String reason(Waiting asked, long nowNanos, Leader leader) {
    if (nowNanos - asked.deadlineNanos >= ANSWER_GRACE_NS) {
      return "the leader did not respond in time";
    }
    if (leader != null && leader.term() > asked.sentTo.term()) {
      if (asked.lostSinceNanos == NOT_LOST) {
        asked.lostSinceNanos = nowNanos;
      }
      if (nowNanos - asked.lostSinceNanos >= leaderLostGraceNs) {
        return "the leader was lost";
      }
    }
    return null;
  }

  /** Removes and returns all bodies. */
  List<GivenUp> giveUpAll(String why) {
    List<GivenUp> lost = new ArrayList<>();
    waiting
        .values()
        .forEach(asked -> lost.add(new GivenUp(asked.reply, ForwardErrors.unknown(why))));
    waiting.clear();
    return lost;
  }
}
