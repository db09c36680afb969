package io.tallystick.gatling.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.concurrent.atomic.LongAdder;

/**
 * Levels of a rising rate. A level holds if at most one request in a hundred fails or exceeds the
 * bound.
 */
public final class CapacitySearch {
  private static final double MISSED_SHARE_MAX = 0.01;

  private final List<Level> levels = new ArrayList<>();
  private final double highestPerSecond;

  /**
   * @param ratePerSecond of the highest level
   * @param count of levels; each is an equal step above the one before
   * @param seconds of all levels together
   * @param p99Ms the bound in milliseconds
   */
  public CapacitySearch(double ratePerSecond, int count, int seconds, int p99Ms) {
    List<Integer> lengths = Parts.of(seconds, count);
    highestPerSecond = ratePerSecond;
    List<Double> rates = io.tallystick.load.common.CapacitySearch.levels(ratePerSecond, count);
    for (int i = 1; i <= count; i++) {
      double rate = rates.get(i - 1);
      String name = String.format(Locale.ROOT, "level %02d: %,.0f / s", i, rate);
      levels.add(new Level(new Phase(name, rate, lengths.get(i - 1)), p99Ms));
    }
  }

  /** The levels in ascending order, one after another. */
  public List<Phase> phases() {
    return levels.stream().map(Level::phase).toList();
  }

  /** The level that is run as a phase. */
  public Level levelOf(Phase phase) {
    return levels.get(phases().indexOf(phase));
  }

  /** Whether a level has exceeded the bound, which ends the search. */
  public boolean isOver() {
    return levels.stream().anyMatch(Level::isBroken);
  }

  /** The rate of the highest level that held, in requests a second; 0 if none did. */
  public double heldPerSecond() {
    return replayed().held();
  }

  /** Summary of the search. */
  public String outcome() {
    return replayed().outcome("requests");
  }

  /** A level's responses may arrive during the next level, so all are judged afterwards. */
  private io.tallystick.load.common.CapacitySearch replayed() {
    var search = io.tallystick.load.common.CapacitySearch.byLevels(highestPerSecond, levels.size());
    for (int i = 0; search.next().isPresent(); i++) {
      search.tried(!levels.get(i).isBroken());
    }
    return search;
  }

  /** One rate and the outcome of its requests. Thread-safe. */
  public static final class Level {
    private final Phase phase;
    private final int p99Ms;
    private final double missedMax;
    private final LongAdder missed = new LongAdder();

    private Level(Phase phase, int p99Ms) {
      this.phase = phase;
      this.p99Ms = p99Ms;
      missedMax = phase.ratePerSecond() * phase.seconds() * MISSED_SHARE_MAX;
    }

    /** How it is run. */
    public Phase phase() {
      return phase;
    }

    /**
     * Counts one answer.
     *
     * @param responseMs empty if the request failed
     */
    public void count(OptionalInt responseMs) {
      if (responseMs.isEmpty() || responseMs.getAsInt() >= p99Ms) {
        missed.increment();
      }
    }

    /** True as soon as the misses exceed what the whole level allows. */
    boolean isBroken() {
      return missed.sum() > missedMax;
    }
  }
}
