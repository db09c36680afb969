package io.tallystick.account.guard;

import io.tallystick.protocol.Id;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** An account's grants for chains whose outcome is not known yet. Pure. */
final class HeldGrants {
  /**
   * The grants of a chain.
   *
   * @param digest SHA-256 of the granted rows
   * @param numbers of the counted debits, in the order of the rows
   * @param untilNanos {@link System#nanoTime()} by which its outcome should be known
   */
  record Held(byte[] digest, long[] numbers, long untilNanos) {
    private boolean isOf(byte[] rows) {
      return Arrays.equals(digest, rows);
    }
  }

  private final Map<Id, Held> byChain = new HashMap<>();

  /** How a request for a grant relates to the existing ones. */
  enum Match {
    /** A new request, to be checked. */
    NEW,
    /** The same request was granted, and its outcome is not known yet. */
    AGAIN,
    /** Another chain has a grant for exactly the same rows, so this one is its retry. */
    UNDER_WAY,
    /** The same chain has a grant for other rows: a defect of the caller. */
    DIFFERS
  }

  Match match(Id chain, byte[] digest) {
    Held held = byChain.get(chain);
    if (held != null) {
      return held.isOf(digest) ? Match.AGAIN : Match.DIFFERS;
    }
    return holds(digest) ? Match.UNDER_WAY : Match.NEW;
  }

  /** Whether any chain has a grant for these rows. */
  boolean holds(byte[] digest) {
    return byChain.values().stream().anyMatch(each -> each.isOf(digest));
  }

  void hold(Id chain, Held held) {
    byChain.put(chain, held);
  }

  /** Removes and returns a chain's grants; null if there are none. */
  Held take(Id chain) {
    return byChain.remove(chain);
  }

  boolean isEmpty() {
    return byChain.isEmpty();
  }

  /** Whether the outcome of a grant is overdue. */
  boolean overdue(long nowNanos) {
    return byChain.values().stream().anyMatch(held -> held.untilNanos - nowNanos < 0);
  }

  /** Removes all grants, which belong to an older claim. */
  void clear() {
    byChain.clear();
  }
}
