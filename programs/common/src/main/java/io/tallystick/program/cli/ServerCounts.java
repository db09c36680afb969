package io.tallystick.program.cli;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

/** Counts of a server's alarms and failures, without their texts. Thread-safe. */
public final class ServerCounts {
  private final Map<String, Raised> alarms = new ConcurrentHashMap<>();
  private final LongAdder failures = new LongAdder();
  private final List<Attempts> tasks = new CopyOnWriteArrayList<>();

  /** How often an alarm was raised since the start, and when it was last. */
  public record Raised(long count, Instant last) {}

  ServerCounts() {}

  void raised(String code, Instant at) {
    alarms.merge(code, new Raised(1, at), (before, one) -> new Raised(before.count() + 1, at));
  }

  void failed() {
    failures.increment();
  }

  void watch(Attempts task) {
    tasks.add(task);
  }

  /** For a server that has stopped its tasks: no later round would end their failures. */
  public void clearFailingTasks() {
    tasks.forEach(Attempts::clearFailure);
  }

  /** By code. */
  public SortedMap<String, Raised> alarms() {
    return new TreeMap<>(alarms);
  }

  public long failures() {
    return failures.sum();
  }

  /** Tasks whose last round failed. */
  public long failingTasks() {
    return tasks.stream().filter(Attempts::isFailing).count();
  }
}
