package io.tallystick.query;

import io.tallystick.ledger.member.Authority;
import io.tallystick.persistence.index.column.ColumnHits;
import java.util.Arrays;
import java.util.function.LongToIntFunction;

/**
 * Selects the transfers of one key from those of its participant, since columns contain only
 * participants. Transfers without a key are included: after a theft, nothing that the key may have
 * done must be overlooked.
 */
final class KeySearch {
  /** Number of transfers checked together. */
  private static final int PART_ROWS = 1_000;

  /** Maximum number of parts per response, which then ends early. */
  private static final int PARTS_MAX = 16;

  private KeySearch() {}

  /** Finds transfers regardless of their key. */
  @FunctionalInterface
  interface Find {
    /** The newest transfers with numbers below {@code below}, at most {@code limit}. */
    ColumnHits find(long below, int limit);
  }

  /**
   * The transfers of a key, or without a known key, newest first.
   *
   * @param keyOf finds the key's number by record number
   */
  static ColumnHits find(int key, LongToIntFunction keyOf, Find all, long below, int limit) {
    long[] numbers = new long[limit];
    int count = 0;
    long next = below;
    boolean goesOn = true;
    for (int part = 0; part < PARTS_MAX && goesOn; part++) {
      ColumnHits hits = all.find(next, PART_ROWS);
      for (long number : hits.numbers()) {
        int named = keyOf.applyAsInt(number);
        if (named == key || named == Authority.NO_KEY) {
          numbers[count++] = number;
          if (count == limit) {
            return new ColumnHits(numbers, number);
          }
        }
      }
      next = hits.nextBelow();
      // Fewer than requested: either the end was reached, or much data was read.
      goesOn = next != ColumnHits.END && hits.numbers().length == PART_ROWS;
    }
    return new ColumnHits(Arrays.copyOf(numbers, count), next);
  }
}
