package io.tallystick.cluster.forward;

import io.tallystick.base.Checks;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Detects duplicate bodies. A sender numbers its bodies in ascending order, and messages normally
 * arrive in order. So a body counts as a duplicate unless its number is above the sender's highest
 * so far. A body that was overtaken therefore also counts as a duplicate: it gets no response, but
 * is never submitted twice. The number of senders is limited; the one silent for the longest time
 * is dropped.
 */
final class SeenSequences {
  private final Map<Long, Long> highest;

  /**
   * @param sendersMax number of node runs to remember
   */
  SeenSequences(int sendersMax) {
    Checks.inRange(sendersMax, 1, Integer.MAX_VALUE, "senders that are remembered");
    highest =
        new LinkedHashMap<>(16, 0.75f, true) {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<Long, Long> eldest) {
            return size() > sendersMax;
          }
        };
  }

  /** Returns whether the body is new, and remembers it. */
  boolean isNew(long sender, long sequence) {
    Long before = highest.get(sender);
    if (before != null && sequence <= before) {
      return false;
    }
    highest.put(sender, sequence);
    return true;
  }
}
