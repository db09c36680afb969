package io.tallystick.cards.scheme.table;

import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Which transactions a row of fees applies to.
 *
 * @param attributes required values; an attribute that is left out may have any
 * @param mccFrom first merchant category code, 0 to 9999
 * @param mccTo last merchant category code
 */
public record Condition(Map<FeeAttribute, String> attributes, int mccFrom, int mccTo) {
  private static final int MCC_MAX = 9999;
  private static final String MCC = "mcc";
  private static final Pattern RANGE = Pattern.compile("\\s*[-–]\\s*");

  static Condition of(Row row) {
    String[] mcc = RANGE.split(row.text(MCC), -1);
    boolean any = mcc[0].isEmpty() && mcc.length == 1;
    if (mcc.length > 2) {
      throw row.malformed(MCC, "a code such as 5812, or a range such as 5812-5814");
    }
    int from = any ? 0 : mcc(row, mcc[0]);
    int to = any ? MCC_MAX : mcc(row, mcc[mcc.length - 1]);
    if (from > to) {
      throw row.malformed(MCC, "a range begins with its lower code");
    }
    Map<FeeAttribute, String> attributes = new EnumMap<>(FeeAttribute.class);
    for (FeeAttribute attribute : FeeAttribute.values()) {
      String value = attribute.of(row);
      if (!value.isEmpty()) {
        attributes.put(attribute, value);
      }
    }
    return new Condition(attributes, from, to);
  }

  private static int mcc(Row row, String text) {
    boolean digits =
        !text.isEmpty() && text.length() <= 4 && text.chars().allMatch(c -> c >= '0' && c <= '9');
    if (!digits) {
      throw row.malformed(MCC, "a code such as 5812, or a range such as 5812-5814");
    }
    return Integer.parseInt(text);
  }

  /** The required value of an attribute; empty for any. */
  public String get(FeeAttribute attribute) {
    return attributes.getOrDefault(attribute, "");
  }

  /**
   * Greater for what is more specific: the sum of the weights of what it requires. Equal numbers
   * stand for the same attributes.
   */
  int specificity() {
    int category = mccFrom == mccTo ? 2 : mccFrom == 0 && mccTo == MCC_MAX ? 0 : 1;
    int weights = attributes.keySet().stream().mapToInt(FeeAttribute::weight).sum();
    return weights + category * FeeAttribute.CATEGORY_WEIGHT;
  }

  /** The same for all merchant category codes. */
  Condition withoutMcc() {
    return new Condition(attributes, 0, MCC_MAX);
  }

  /** The condition of a specificity that a transaction meets, for any category code. */
  static Condition of(Transaction transaction, int specificity) {
    Map<FeeAttribute, String> attributes = new EnumMap<>(FeeAttribute.class);
    attributes.putAll(transaction.attributes());
    attributes.keySet().removeIf(attribute -> (specificity & attribute.weight()) == 0);
    return new Condition(attributes, 0, MCC_MAX);
  }

  /**
   * The texts of a row of a table, in the order of its columns.
   *
   * @param others texts of the other columns, by column
   */
  String[] texts(TableName table, Map<String, String> others) {
    return table.columns().stream()
        .map(column -> others.containsKey(column) ? others.get(column) : text(column))
        .toArray(String[]::new);
  }

  private String text(String column) {
    return column.equals(MCC) ? mccText() : get(FeeAttribute.ofColumn(column));
  }

  private String mccText() {
    if (mccFrom == 0 && mccTo == MCC_MAX) {
      return "";
    }
    String from = padded(mccFrom);
    return mccFrom == mccTo ? from : from + '-' + padded(mccTo);
  }

  private static String padded(int mcc) {
    String text = Integer.toString(mcc);
    return "0".repeat(4 - text.length()) + text;
  }
}
