package io.tallystick.fx.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The latest transfers of the {@link History}, which the desks of one process pass to each other
 * instead of reading them back from the ledger. Thread-safe.
 *
 * <p>Invariant: it has every transfer of the history from {@link #afterNs} up to its last one.
 */
public final class SharedTail {
  /** About 10 MB. A desk that is further behind reads from the ledger. */
  private static final int TRANSFERS_MAX = 16_384;

  private final int transfersMax;
  private final Lock submissions = new ReentrantLock(/* fair= */ true);
  private final Deque<HistoryRow> transfers = new ArrayDeque<>();
  private long afterNs;

  public SharedTail() {
    this(TRANSFERS_MAX);
  }

  public SharedTail(int transfersMax) {
    this.transfersMax = transfersMax;
  }

  /** For the only desk of a process. */
  public static SharedTail none() {
    return new SharedTail(0);
  }

  /** Runs one desk's submission at a time, so that its rows are here before later ones settle. */
  <T> T inTurn(Supplier<T> submission) {
    submissions.lock();
    try {
      return submission.get();
    } finally {
      submissions.unlock();
    }
  }

  /**
   * Adds a transfer unless it is known.
   *
   * @param previousNs the history has no transfer between this time and that of the transfer
   */
  synchronized void add(long previousNs, HistoryRow transfer) {
    if (previousNs > lastNs()) {
      transfers.clear();
      afterNs = previousNs;
    }
    if (transfer.timestampNs() > lastNs()) {
      transfers.addLast(transfer);
    }
    if (transfers.size() > transfersMax) {
      afterNs = transfers.removeFirst().timestampNs();
    }
  }

  /** The transfers that follow a time without a gap, up to another time, oldest first. */
  synchronized List<HistoryRow> following(long readNs, long toNs) {
    List<HistoryRow> found = new ArrayList<>();
    Iterator<HistoryRow> newestFirst = transfers.descendingIterator();
    while (readNs >= afterNs && newestFirst.hasNext()) {
      HistoryRow transfer = newestFirst.next();
      if (transfer.timestampNs() <= readNs) {
        break;
      }
      if (transfer.timestampNs() <= toNs) {
        found.add(transfer);
      }
    }
    Collections.reverse(found);
    return found;
  }

  private long lastNs() {
    return transfers.isEmpty() ? afterNs : transfers.getLast().timestampNs();
  }
}
