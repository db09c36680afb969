package io.tallystick.cluster.lookup;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.error.ClusterError;
import io.tallystick.cluster.lookup.LookupMessage.Found;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Questions in flight and in the queue. Both are limited, so that simultaneous lookups for a
 * thousand large bodies do not flood other nodes. Not thread-safe.
 */
final class Questions {
  private static final long RETRY_AFTER_MS = 1_000;

  private final int askedMax;
  private final int waitingMax;
  private final long timeoutNanos;
  private final Map<Long, OpenQuestion> asked = new LinkedHashMap<>();
  private final Deque<LookupCommand.Put> waiting = new ArrayDeque<>();
  private long sequence;

  Questions(int askedMax, int waitingMax, long timeoutNanos) {
    this.askedMax = askedMax;
    this.waitingMax = waitingMax;
    this.timeoutNanos = timeoutNanos;
  }

  private record OpenQuestion(long sinceNanos, CompletableFuture<Found> reply) {}

  record Turn(long sequence, Question question) {}

  /** Adds a question; fails it immediately if too many are waiting. */
  void put(LookupCommand.Put put) {
    if (waiting.size() >= waitingMax) {
      put.reply()
          .completeExceptionally(
              retry(ClusterError.LOOKUPS_IN_FLIGHT, "too many lookups are waiting for a replica"));
      return;
    }
    waiting.add(put);
  }

  /** The next question to send, or null. */
  Turn next(long nowNanos) {
    if (waiting.isEmpty() || asked.size() >= askedMax) {
      return null;
    }
    LookupCommand.Put put = waiting.poll();
    sequence++;
    asked.put(sequence, new OpenQuestion(nowNanos, put.reply()));
    return new Turn(sequence, put.question());
  }

  void found(Found found) {
    OpenQuestion question = asked.remove(found.sequence());
    if (question != null) {
      question.reply().complete(found);
    }
  }

  void failed(long ofSequence, TallystickException reason) {
    OpenQuestion question = asked.remove(ofSequence);
    if (question != null) {
      question.reply().completeExceptionally(reason);
    }
  }

  boolean isIdle() {
    return asked.isEmpty() && waiting.isEmpty();
  }

  /** Fails questions whose timeout has passed. */
  void giveUp(long nowNanos) {
    List<CompletableFuture<Found>> late = new ArrayList<>();
    Iterator<OpenQuestion> oldestFirst = asked.values().iterator();
    while (oldestFirst.hasNext()) {
      OpenQuestion question = oldestFirst.next();
      if (nowNanos - question.sinceNanos() < timeoutNanos) {
        break;
      }
      oldestFirst.remove();
      late.add(question.reply());
    }
    late.forEach(
        reply ->
            reply.completeExceptionally(
                retry(ClusterError.LOOKUP_TIMED_OUT, "no replica responded to a lookup in time")));
  }

  void giveUpAll(TallystickException reason) {
    List<CompletableFuture<Found>> all = new ArrayList<>();
    asked.values().forEach(question -> all.add(question.reply()));
    waiting.forEach(put -> all.add(put.reply()));
    asked.clear();
    waiting.clear();
    all.forEach(reply -> reply.completeExceptionally(reason));
  }

  static TallystickException retry(ErrorCode code, String message) {
    return code.retry(message, RETRY_AFTER_MS);
  }
}
