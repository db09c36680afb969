package io.tallystick.cards.window;

import io.tallystick.cards.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.NumberedTransfers.Numbered;
import io.tallystick.program.ledger.Settled;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the window of a transfer. Caches the marks of a period, so most lookups require no request.
 * Not thread-safe.
 */
public final class WindowClock {
  /**
   * Maximum distance for reading marks one by one. Beyond it, such as for a resent old file, they
   * are searched.
   */
  private static final int STEPS_MAX = 8;

  private final NumberedTransfers closes;

  /** Numbers of windows by the times at which they were closed, without gaps. */
  private final TreeMap<Long, Integer> marks = new TreeMap<>();

  /** All marks from here up to {@link #knownToNs} are cached. */
  private long knownFromNs = Long.MAX_VALUE;

  private long knownToNs;
  private int latestWindow;

  public WindowClock(Ledger ledger) {
    Ids ids = new Ids();
    this.closes = new NumberedTransfers(ledger, ids::mark);
  }

  /**
   * The window of a settled transfer, from 1. For several transfers, look up the latest first: the
   * others then require no request.
   */
  public int windowOf(long timestampNs) {
    boolean isKnown =
        timestampNs < knownFromNs ? learnEarlier(timestampNs) : learnLater(timestampNs);
    if (!isKnown) {
      begin(timestampNs);
    }
    Map.Entry<Long, Integer> close = marks.higherEntry(timestampNs);
    return close == null ? latestWindow + 1 : close.getValue();
  }

  private void begin(long timestampNs) {
    marks.clear();
    Numbered before = closes.lastAt(timestampNs);
    latestWindow = before.number();
    knownFromNs = before.number() == 0 ? 0 : add(before.number(), before.transfer());
    knownToNs = knownFromNs;
    learnLater(timestampNs);
  }

  /** Caches marks up to a time; false if that is too far away. */
  private boolean learnLater(long timestampNs) {
    for (int step = 0; step < STEPS_MAX && knownToNs < timestampNs; step++) {
      Optional<Settled> next = closes.find(latestWindow + 1);
      if (next.isEmpty()) {
        knownToNs = timestampNs;
      } else {
        latestWindow++;
        knownToNs = add(latestWindow, next.get());
      }
    }
    return knownToNs >= timestampNs;
  }

  /** Caches marks back to a time; false if that is too far away. */
  private boolean learnEarlier(long timestampNs) {
    if (marks.isEmpty()) {
      return false;
    }
    int window = marks.firstEntry().getValue();
    for (int step = 0; step < STEPS_MAX && knownFromNs > timestampNs; step++) {
      window--;
      knownFromNs = window == 0 ? 0 : add(window, closes.find(window).orElseThrow());
    }
    return knownFromNs <= timestampNs;
  }

  private long add(int window, Settled mark) {
    marks.put(mark.timestampNs(), window);
    return mark.timestampNs();
  }
}
