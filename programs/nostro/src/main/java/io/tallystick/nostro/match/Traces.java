package io.tallystick.nostro.match;

import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Four bytes for each key of a record that was dropped from memory. A key that was added is always
 * found. Among a million, one other key in 4,000 is found too, which only costs a needless read.
 */
public final class Traces {
  public static final Traces NONE = new Traces(new int[0]);

  private final int[] sorted;

  private Traces(int[] sorted) {
    this.sorted = sorted;
  }

  public Traces with(LongStream keys) {
    int[] added = keys.mapToInt(Traces::trace).filter(one -> !has(one)).distinct().toArray();
    return new Traces(
        IntStream.concat(Arrays.stream(sorted), Arrays.stream(added)).sorted().toArray());
  }

  public boolean mayHave(long key) {
    return has(trace(key));
  }

  private boolean has(int trace) {
    return Arrays.binarySearch(sorted, trace) >= 0;
  }

  private static int trace(long key) {
    return (int) Hashes.of(key, 0);
  }
}
