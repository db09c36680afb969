package io.tallystick.cards.scheme.table;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Rows of fees by their conditions. The most specific row applies to a transaction; among rows with
 * equal conditions, the latest one. Adding and finding rows is fast for any number of rows.
 */
public final class FeeRules<R> {
  /**
   * Most specific first. Conditions of equal specificity use the same attributes, so two of them
   * can match the same transaction only if these are equal and the ranges of category codes
   * overlap.
   */
  private final SortedMap<Integer, Map<Condition, NavigableMap<Integer, Range<R>>>> rules =
      new TreeMap<>(Comparator.reverseOrder());

  private final List<R> rows = new ArrayList<>();

  /** Rows of one condition by the first day on which they are valid. */
  private record Range<R>(int mccFrom, int mccTo, NavigableMap<LocalDate, R> byDay) {}

  /**
   * Adds a row, unless another one applies to some of the same transactions from the same day on.
   *
   * @return the other one
   */
  Optional<R> add(Condition condition, LocalDate validFrom, R row) {
    NavigableMap<Integer, Range<R>> ranges =
        rules
            .computeIfAbsent(condition.specificity(), specificity -> new HashMap<>())
            .computeIfAbsent(condition.withoutMcc(), names -> new TreeMap<>());
    Map.Entry<Integer, Range<R>> before = ranges.floorEntry(condition.mccTo());
    Range<R> range = before == null ? null : before.getValue();
    if (range == null || range.mccTo() < condition.mccFrom()) {
      range = new Range<>(condition.mccFrom(), condition.mccTo(), new TreeMap<>());
      ranges.put(condition.mccFrom(), range);
    } else if (range.mccFrom() != condition.mccFrom() || range.mccTo() != condition.mccTo()) {
      return Optional.of(range.byDay().firstEntry().getValue());
    }
    R other = range.byDay().putIfAbsent(validFrom, row);
    if (other == null) {
      rows.add(row);
    }
    return Optional.ofNullable(other);
  }

  /** The row that applies to a transaction in a file accepted on a given day. */
  public Optional<R> find(Transaction transaction, LocalDate day) {
    for (var alike : rules.entrySet()) {
      NavigableMap<Integer, Range<R>> ranges =
          alike.getValue().get(Condition.of(transaction, alike.getKey()));
      Map.Entry<Integer, Range<R>> range =
          ranges == null ? null : ranges.floorEntry(transaction.mcc());
      if (range != null && range.getValue().mccTo() >= transaction.mcc()) {
        Map.Entry<LocalDate, R> row = range.getValue().byDay().floorEntry(day);
        if (row != null) {
          return Optional.of(row.getValue());
        }
      }
    }
    return Optional.empty();
  }

  /** All rows, in order of insertion. */
  public List<R> rows() {
    return Collections.unmodifiableList(rows);
  }
}
