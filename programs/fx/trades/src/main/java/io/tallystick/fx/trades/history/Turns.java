package io.tallystick.fx.trades.history;

import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.ledger.TableVersions;
import java.time.LocalDate;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The desk's steps so far, and the value dates opened and closed by them. */
public final class Turns {
  private final NavigableSet<LocalDate> open = new TreeSet<>();
  private final NavigableSet<LocalDate> closed = new TreeSet<>();

  private TableVersions tables = TableVersions.NONE;
  private long last;
  private long lastOfLimits;

  /** Applies a step. Returns false if it was applied before. */
  boolean take(long number, Turn step) {
    if (number <= last) {
      return false;
    }
    last = number;
    switch (step.kind()) {
      case OPEN -> open.add(step.valueDate());
      case CLOSE -> {
        open.remove(step.valueDate());
        closed.add(step.valueDate());
      }
      case LIMITS, TABLES -> lastOfLimits = number;
      case SETTLE, PAY_OUT, DEFAULT, BILATERAL -> {
        // Their other rows have the effects.
      }
    }
    return true;
  }

  /** Applies a change of the tables in force. */
  public void take(TableVersions versions) {
    tables = versions;
  }

  /** The tables that are in force. */
  public TableVersions tables() {
    return tables;
  }

  /** Number of the latest step; 0 if none. */
  public long last() {
    return last;
  }

  /** Number of the latest step that changed short limits; 0 if none. */
  public long lastOfLimits() {
    return lastOfLimits;
  }

  /** Open value dates. */
  public NavigableSet<LocalDate> open() {
    return Collections.unmodifiableNavigableSet(open);
  }

  /** Closed value dates. */
  public NavigableSet<LocalDate> closed() {
    return Collections.unmodifiableNavigableSet(closed);
  }

  /** Restores the counters of a snapshot. */
  void restore(long lastTurn, long lastLimits) {
    last = lastTurn;
    lastOfLimits = lastLimits;
  }

  void restoreDay(LocalDate valueDate, boolean isOpen) {
    (isOpen ? open : closed).add(valueDate);
  }
}
