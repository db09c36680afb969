package io.tallystick.cards.authorisation.link;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Refuses the requests that would only miss their deadline. A late request costs several calls to
 * withdraw, so an acceptor that took them all would end up approving none.
 *
 * <p>It limits the chains that wait for the ledger to as many as the ledger settles in half a
 * second. A slow issuer therefore causes no refusal, and neither does a failover, whose backlog
 * ends at once. Thread-safe.
 */
final class RequestLimit {
  /** A routed request waits for two chains, and its issuer has three of the five seconds. */
  private static final long TARGET_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** For so long, every chain must have missed the target before the limit falls. */
  private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Each acquirer may have this many unanswered requests, whatever the others send. */
  static final int LIMIT_MIN = 64;

  /** Leaves the other places to advices and reversals. */
  static final int LIMIT_MAX = Deadlines.UNFINISHED_MAX / 4 * 3;

  private final LongSupplier nanoTime;

  /** Only acquirers that have unanswered requests. */
  private final Map<String, Integer> byAcquirer = new HashMap<>();

  private int unanswered;
  private int waitingChains;
  private int limit = LIMIT_MAX;
  private OptionalLong slowSinceNs = OptionalLong.empty();

  RequestLimit(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Whether a request may go on. If so, call {@link #answered} later. */
  synchronized boolean admit(String acquirer) {
    int own = byAcquirer.getOrDefault(acquirer, 0);
    // One acquirer's flood must not decline the cards of the others.
    boolean hasShare = own >= limit / Math.max(1, byAcquirer.size());
    if (own >= LIMIT_MIN && (unanswered >= LIMIT_MAX || (waitingChains >= limit && hasShare))) {
      return false;
    }
    byAcquirer.put(acquirer, own + 1);
    unanswered++;
    return true;
  }

  synchronized void answered(String acquirer) {
    byAcquirer.compute(acquirer, (same, own) -> own == 1 ? null : own - 1);
    unanswered--;
  }

  /** Counts a chain that goes to the ledger. Run the result when it has ended. */
  synchronized Runnable chainBegins() {
    int position = ++waitingChains;
    long beganNs = nanoTime.getAsLong();
    return () -> chainEnded(position, beganNs);
  }

  private synchronized void chainEnded(int position, long beganNs) {
    waitingChains--;
    long nowNs = nanoTime.getAsLong();
    long tookNs = nowNs - beganNs;
    if (tookNs <= TARGET_NS) {
      slowSinceNs = OptionalLong.empty();
      limit = Math.min(LIMIT_MAX, limit + (tookNs < TARGET_NS / 2 ? 1 : 0));
    } else if (slowSinceNs.isEmpty()) {
      slowSinceNs = OptionalLong.of(nowNs);
    } else if (nowNs - slowSinceNs.getAsLong() >= PATIENCE_NS) {
      limit = (int) Math.max(LIMIT_MIN, position * TARGET_NS / tookNs);
    }
  }
}
