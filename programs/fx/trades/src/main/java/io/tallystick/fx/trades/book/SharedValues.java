package io.tallystick.fx.trades.book;

import java.util.HashMap;
import java.util.Map;

/**
 * One instance of each name, pair and date for the trades that are read together. Separate copies
 * would take more than half of a trade's memory. Not thread-safe.
 */
public final class SharedValues {
  /** Venues are named by banks, so their number has no other bound. */
  private static final int VALUES_MAX = 16_384;

  private final Map<Object, Object> known = new HashMap<>();

  /** For values of final classes, so that an equal one has the same class. */
  @SuppressWarnings("unchecked")
  public <T> T of(T value) {
    if (known.size() == VALUES_MAX) {
      known.clear();
    }
    return (T) known.computeIfAbsent(value, first -> first);
  }
}
