package io.tallystick.cards.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The table {@code holds}. The most specific row applies; without one, the defaults. */
public final class HoldRules {
  private static final int DAY_SECONDS = 86_400;
  private static final HoldTerms ORDINARY = new HoldTerms(7 * DAY_SECONDS, 0);
  private static final HoldTerms TRAVEL = new HoldTerms(30 * DAY_SECONDS, 150_000);
  private static final HoldTerms WITH_TIP = new HoldTerms(7 * DAY_SECONDS, 200_000);

  /** The most specific first. */
  private final List<Rule> rules = new ArrayList<>();

  private record Rule(Condition condition, HoldTerms terms, int line) {
    boolean appliesTo(int mcc, String entry) {
      String required = condition.get(FeeAttribute.ENTRY);
      return mcc >= condition.mccFrom()
          && mcc <= condition.mccTo()
          && (required.isEmpty() || required.equals(entry));
    }

    boolean overlaps(Condition other) {
      return condition.specificity() == other.specificity()
          && condition.attributes().equals(other.attributes())
          && condition.mccFrom() <= other.mccTo()
          && other.mccFrom() <= condition.mccTo();
    }
  }

  HoldRules(List<Row> rows) {
    for (Row row : rows) {
      Condition condition = Condition.of(row);
      for (Rule earlier : rules) {
        if (earlier.overlaps(condition)) {
          throw row.overlaps(earlier.line());
        }
      }
      long tolerance =
          row.text("tolerance_ppm").isEmpty()
              ? 0
              : row.number("tolerance_ppm", 0, HoldTerms.PPM_MAX);
      long seconds = row.number("seconds", 1, HoldTerms.SECONDS_MAX);
      rules.add(new Rule(condition, new HoldTerms((int) seconds, (int) tolerance), row.line()));
    }
    rules.sort(Comparator.comparingInt(rule -> -rule.condition().specificity()));
  }

  /**
   * The terms for a merchant category.
   *
   * @param entry as in clearing files; empty if it is unknown
   */
  public HoldTerms terms(int mcc, String entry) {
    for (Rule rule : rules) {
      if (rule.appliesTo(mcc, entry)) {
        return rule.terms();
      }
    }
    return switch (mcc) {
      // Cruises, lodging, and hire of cars, trucks and motor homes.
      case 4411, 7011, 7512, 7513, 7519 -> TRAVEL;
      // Taxis, restaurants, bars and fast food.
      case 4121, 5812, 5813, 5814 -> WITH_TIP;
      // The codes of individual car hire firms and hotel chains.
      default -> mcc >= 3351 && mcc <= 3999 ? TRAVEL : ORDINARY;
    };
  }

  Stream<String[]> texts() {
    return rules.stream()
        .map(
            rule ->
                rule.condition()
                    .texts(
                        TableName.HOLDS,
                        Map.of(
                            "seconds", Integer.toString(rule.terms().seconds()),
                            "tolerance_ppm", Integer.toString(rule.terms().tolerancePpm()))));
  }
}
