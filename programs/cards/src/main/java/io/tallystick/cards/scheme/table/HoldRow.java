package io.tallystick.cards.scheme.table;

import java.util.Map;

/** A row of the table {@code holds}. As with fees, the most specific one applies. */
record HoldRow(Condition condition, HoldTerms terms) {
  static HoldRow of(Row row) {
    Condition condition = Condition.of(row);
    long tolerance =
        row.text("tolerance_ppm").isEmpty() ? 0 : row.number("tolerance_ppm", 0, HoldTerms.PPM_MAX);
    long seconds = row.number("seconds", 1, HoldTerms.SECONDS_MAX);
    return new HoldRow(condition, new HoldTerms((int) seconds, (int) tolerance));
  }

  String[] texts() {
    return condition.texts(
        TableName.HOLDS,
        Map.of(
            "seconds",
            Integer.toString(terms.seconds()),
            "tolerance_ppm",
            Integer.toString(terms.tolerancePpm())));
  }
}
