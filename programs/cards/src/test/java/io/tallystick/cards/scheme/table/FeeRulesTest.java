package io.tallystick.cards.scheme.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.file.Entry;
import io.tallystick.cards.scheme.file.Kind;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Rows are found and refused like in a model that compares every row with every other one. */
class FeeRulesTest {
  private static final LocalDate DAY = LocalDate.parse("2026-12-21");

  private record PlainRow(Condition condition, LocalDate validFrom) {
    boolean holds(Transaction transaction) {
      return !validFrom.isAfter(DAY)
          && transaction.attributes().entrySet().containsAll(condition.attributes().entrySet())
          && condition.mccFrom() <= transaction.mcc()
          && transaction.mcc() <= condition.mccTo();
    }

    /** Precedence by product, category, region, entry, kind and currency, as documented. */
    String rank() {
      int codes = condition.mccTo() - condition.mccFrom();
      return digit(FeeAttribute.PRODUCT)
          + (codes == 0 ? "2" : codes == 9999 ? "0" : "1")
          + digit(FeeAttribute.REGION)
          + digit(FeeAttribute.ENTRY)
          + digit(FeeAttribute.KIND)
          + digit(FeeAttribute.CURRENCY);
    }

    private String digit(FeeAttribute attribute) {
      return condition.get(attribute).isEmpty() ? "0" : "1";
    }
  }

  @Property(tries = 300, seed = "36")
  void theModelAgrees(@ForAll long seed) {
    Random random = new Random(seed);
    FeeRules<PlainRow> rules = new FeeRules<>();
    List<PlainRow> kept = new ArrayList<>();
    List<Transaction> all = transactions();
    for (int count = 0; count < 25; count++) {
      PlainRow row = new PlainRow(condition(random), DAY.plusDays(random.nextInt(3) - 1));
      boolean clashes = kept.stream().anyMatch(other -> clashes(row, other, all));
      assertThat(rules.add(row.condition(), row.validFrom(), row).isPresent()).isEqualTo(clashes);
      if (!clashes) {
        kept.add(row);
      }
    }
    assertThat(rules.rows()).isEqualTo(kept);
    for (Transaction transaction : all) {
      Optional<PlainRow> expected =
          kept.stream()
              .filter(row -> row.holds(transaction))
              .max(Comparator.comparing(PlainRow::rank).thenComparing(PlainRow::validFrom));
      assertThat(rules.find(transaction, DAY)).isEqualTo(expected);
    }
  }

  /** Both match some transaction, neither is more specific, and neither replaces the other. */
  private static boolean clashes(PlainRow one, PlainRow other, List<Transaction> all) {
    boolean follows =
        one.condition().equals(other.condition()) && !one.validFrom().equals(other.validFrom());
    return one.rank().equals(other.rank())
        && !follows
        && all.stream()
            .anyMatch(
                transaction ->
                    new PlainRow(one.condition(), DAY).holds(transaction)
                        && new PlainRow(other.condition(), DAY).holds(transaction));
  }

  private static Condition condition(Random random) {
    int[][] codes = {{0, 9999}, {0, 9999}, {1, 1}, {2, 2}, {1, 2}, {2, 3}};
    int[] mcc = codes[random.nextInt(codes.length)];
    String[][] choices = {{"sale", "refund"}, {"EUR", "USD"}, {"domestic", "cross"}};
    FeeAttribute[] often = {FeeAttribute.KIND, FeeAttribute.CURRENCY, FeeAttribute.REGION};
    Map<FeeAttribute, String> attributes = new EnumMap<>(FeeAttribute.class);
    for (int at = 0; at < often.length; at++) {
      if (random.nextBoolean()) {
        attributes.put(often[at], choices[at][random.nextInt(2)]);
      }
    }
    if (random.nextInt(3) == 0) {
      attributes.put(FeeAttribute.PRODUCT, "DEBIT");
    }
    if (random.nextInt(3) == 0) {
      attributes.put(FeeAttribute.ENTRY, "chip");
    }
    return new Condition(attributes, mcc[0], mcc[1]);
  }

  private static List<Transaction> transactions() {
    List<Transaction> all = new ArrayList<>();
    for (int at = 0; at < 2 * 2 * 2 * 4 * 2 * 2; at++) {
      all.add(
          TableSamples.transaction(
              Kind.values()[at % 2],
              at / 2 % 2 == 0 ? "EUR" : "USD",
              at / 4 % 2 == 0 ? "" : "DEBIT",
              at / 8 % 4,
              Region.values()[at / 32 % 2],
              Entry.values()[at / 64 % 2]));
    }
    return all;
  }
}
