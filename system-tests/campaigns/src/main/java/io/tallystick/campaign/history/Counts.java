package io.tallystick.campaign.history;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Named counters. Thread-safe. */
public final class Counts {
  private final Map<String, LongAdder> counters = new ConcurrentHashMap<>();

  void add(String name, long count) {
    counters.computeIfAbsent(name, n -> new LongAdder()).add(count);
  }

  void increment(String name) {
    add(name, 1);
  }

  public long get(String name) {
    LongAdder counter = counters.get(name);
    return counter == null ? 0 : counter.sum();
  }

  /** The counters with this prefix, sorted by name. The prefix is removed from the names. */
  public Map<String, Long> startingWith(String prefix) {
    Map<String, Long> found = new TreeMap<>();
    counters.forEach(
        (name, counter) -> {
          if (name.startsWith(prefix)) {
            found.put(name.substring(prefix.length()), counter.sum());
          }
        });
    return found;
  }
}
