package io.tallystick.account.policy;

import io.tallystick.protocol.policy.WindowLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Debits of a guarded account within its longest window: settled ones with the ledger's timestamps,
 * and grants without a known outcome, which count as if they settled now. A hold counts in full
 * from its creation; voids, expiries and partial posts do not reduce it.
 *
 * <p>Memory is limited: beyond {@link #SETTLED_MAX} the two oldest debits are merged, with the time
 * of the later one. A debit that is forgotten too late makes a limit stricter, never laxer.
 */
public final class WindowUse {
  /** Maximum number of debits stored individually. */
  public static final int SETTLED_MAX = 8_192;

  /**
   * Settled debits.
   *
   * @param timestamp ns since 1970, of the latest one
   * @param amount minor units
   * @param count number of debits
   */
  public record Debits(long timestamp, long amount, long count) {}

  private final SettledDebits settled = new SettledDebits();
  private final Map<Long, Long> outstanding = new HashMap<>();
  private long outstandingAmount;

  /** Starts with the debits known to the ledger, oldest first; discards everything else. */
  public void begin(List<Debits> oldestFirst) {
    settled.clear();
    outstanding.clear();
    outstandingAmount = 0;
    oldestFirst.forEach(this::addSettled);
  }

  /** Counts a grant until its outcome is known. */
  public void granted(long grant, long amount) {
    take(grant);
    outstanding.put(grant, amount);
    outstandingAmount = sum(outstandingAmount, amount);
  }

  /** The grant's transfer was created at this time. */
  public void settled(long grant, long timestamp) {
    Long amount = take(grant);
    if (amount != null) {
      addSettled(new Debits(timestamp, amount, 1));
    }
  }

  /** The grant's transfer had no effect, and never will with this grant. */
  public void released(long grant) {
    take(grant);
  }

  private Long take(long grant) {
    Long amount = outstanding.remove(grant);
    if (amount != null && outstandingAmount != Long.MAX_VALUE) {
      outstandingAmount -= amount;
    } else if (amount != null) {
      // A sum at its maximum does not show how much remains.
      outstandingAmount = 0;
      outstanding.values().forEach(left -> outstandingAmount = sum(outstandingAmount, left));
    }
    return amount;
  }

  /** Number of grants without a known outcome. */
  public int outstanding() {
    return outstanding.size();
  }

  private void addSettled(Debits debits) {
    // Outcomes may arrive in a different order than the ledger's; a later time is stricter.
    settled.add(debits);
    if (settled.size() > SETTLED_MAX) {
      settled.mergeOldest();
    }
  }

  /** Removes debits at or before a time. */
  public void forget(long timestamp) {
    settled.forget(timestamp);
  }

  /**
   * Debits that count in a window ending no earlier than now.
   *
   * @param now ns since 1970, not after the earliest possible timestamp of the next debit
   */
  public Debits within(WindowLimit window, long now) {
    long from = now - window.nanos();
    long amount = sum(outstandingAmount, settled.amountAfter(from));
    long count = sum(outstanding.size(), settled.countAfter(from));
    return new Debits(now, amount, count);
  }

  /** The sum of non-negative numbers, limited to the maximum. */
  static long sum(long a, long b) {
    long sum = a + b;
    return sum < 0 ? Long.MAX_VALUE : sum;
  }
}
