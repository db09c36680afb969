package io.tallystick.storage.journal;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongConsumer;

/** Measures the time from the closing of a unit of batches until Cassandra has it. Thread-safe. */
final class JournalDelays {
  /** Further units of a backlog are not measured. */
  static final int WAITING_MAX = 4_096;

  private record Unit(long height, long closedNanos) {}

  private final Queue<Unit> waiting = new ArrayDeque<>();
  private LongConsumer listener = nanos -> {};

  synchronized void listen(LongConsumer newListener) {
    listener = newListener;
  }

  /**
   * @param height of the unit's last batch
   */
  synchronized void closed(long height, long nowNanos) {
    if (waiting.size() < WAITING_MAX) {
      waiting.add(new Unit(height, nowNanos));
    }
  }

  synchronized void journalled(long height, long nowNanos) {
    while (!waiting.isEmpty() && waiting.peek().height <= height) {
      listener.accept(nowNanos - waiting.remove().closedNanos);
    }
  }

  /** Another node writes the units that wait. */
  synchronized void forget() {
    waiting.clear();
  }
}
