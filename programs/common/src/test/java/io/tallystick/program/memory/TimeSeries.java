package io.tallystick.program.memory;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Values in the order of their timestamps. Periods include both ends. A stream does not see values
 * that are added while it is read.
 */
final class TimeSeries<T> {
  private final List<T> values = new ArrayList<>();
  private long[] timesNs = {};

  /** Adds a value that is newer than all others. */
  void add(long timestampNs, T value) {
    if (values.size() == timesNs.length) {
      timesNs = Arrays.copyOf(timesNs, 2 * timesNs.length + 4);
    }
    timesNs[values.size()] = timestampNs;
    values.add(value);
  }

  int size() {
    return values.size();
  }

  Stream<T> oldestFirst(long fromNs, long toNs) {
    return IntStream.range(countBefore(fromNs), countUpTo(toNs)).mapToObj(values::get);
  }

  Stream<T> newestFirst(long fromNs, long toNs) {
    int end = countUpTo(toNs);
    return IntStream.range(0, end - countBefore(fromNs)).mapToObj(age -> values.get(end - 1 - age));
  }

  /** The newest value at a time. */
  Optional<T> at(long timestampNs) {
    int count = countUpTo(timestampNs);
    return count == 0 ? Optional.empty() : Optional.of(values.get(count - 1));
  }

  private int countBefore(long timestampNs) {
    int found = Arrays.binarySearch(timesNs, 0, values.size(), timestampNs);
    return found < 0 ? -found - 1 : found;
  }

  private int countUpTo(long timestampNs) {
    int found = Arrays.binarySearch(timesNs, 0, values.size(), timestampNs);
    return found < 0 ? -found - 1 : found + 1;
  }
}
