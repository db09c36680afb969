package io.tallystick.fx.trades.book;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A field that keeps two trades from matching.
 *
 * @param field the column's name
 * @param ours the value of our trade
 * @param theirs the value of their trade, from our point of view
 */
public record Difference(String field, String ours, String theirs) {
  /**
   * All fields that differ, in a fixed order; empty if the trades match. An inverse pair is
   * compared in the orientation with fewer differences.
   */
  static List<Difference> between(Trade ours, Trade theirs) {
    MatchKey key = MatchKey.asWritten(ours);
    MatchKey mirrored = MatchKey.asWritten(theirs).mirrored();
    List<Difference> differences = between(key, mirrored);
    if (mirrored.pair().equals(key.pair().inverse())) {
      List<Difference> ofInverse = between(key, mirrored.inverted());
      return ofInverse.size() <= differences.size() ? ofInverse : differences;
    }
    return differences;
  }

  private static List<Difference> between(MatchKey ours, MatchKey theirs) {
    List<Object> one = values(ours);
    List<Object> other = values(theirs);
    List<Difference> differences = new ArrayList<>();
    for (int i = 0; i < FIELDS.size(); i++) {
      if (!Objects.equals(one.get(i), other.get(i))) {
        differences.add(
            new Difference(FIELDS.get(i), one.get(i).toString(), other.get(i).toString()));
      }
    }
    return differences;
  }

  /** The compared columns, in the order of {@link #values}. */
  static final List<String> FIELDS =
      List.of(
          "party",
          "counterparty",
          "side",
          "pair",
          "base_amount",
          "quote_amount",
          "trade_date",
          "value_date");

  static List<Object> values(MatchKey key) {
    return List.of(
        key.party(),
        key.counterparty(),
        key.side().name().toLowerCase(Locale.ROOT),
        key.pair(),
        key.baseAmount(),
        key.quoteAmount(),
        key.tradeDate(),
        key.valueDate());
  }

  boolean isOfAmount() {
    return field.endsWith("_amount");
  }

  /** The size of a difference of amounts. */
  long minorUnits() {
    return Math.abs(Long.parseLong(ours) - Long.parseLong(theirs));
  }

  @Override
  public String toString() {
    return field + ": ours " + ours + ", theirs " + theirs;
  }
}
