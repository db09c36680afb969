package io.tallystick.cards.clearing.fee;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.file.Entry;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.table.Region;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.table.Transaction;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fees are exact, and rounded half to even, once. */
class FeesTest {
  private static final LocalDate DAY = LocalDate.parse("2026-12-21");

  @ParameterizedTest(name = "{0} at {1} ppm + {2}, at most {3}: {4}")
  @CsvSource({
    "12345,  2000, 5, ,    30", // 24.69 → 25, + 5
    "999999, 2000, 5, 500, 500",
    "2500,   1000, 0, ,    2", // 2.5 → 2
    "3500,   1000, 0, ,    4", // 3.5 → 4
    "999999999999, 1000000, 0, , 999999999999",
  })
  void interchange(long amount, long ppm, long fixed, Long max, long fee) {
    String row = "sale,EUR,,,,,," + ppm + ',' + fixed + ",," + (max == null ? "" : max);
    assertThat(interchange(row, DAY).fee(sale("", 5812, Region.DOMESTIC, Entry.CHIP), amount))
        .isEqualTo(fee);
  }

  @ParameterizedTest(name = "{0} {1} {2} {3}: row {4}")
  @CsvSource({
    "DEBIT,  5812, DOMESTIC, CHIP,  1", // product before category
    "CREDIT, 5812, DOMESTIC, CHIP,  2",
    "CREDIT, 5813, DOMESTIC, CHIP,  3",
    "CREDIT, 5999, DOMESTIC, ECOM,  4",
    "CREDIT, 5999, CROSS,    ECOM,  5",
    "CREDIT, 5999, CROSS,    CHIP,  6",
  })
  void theMostSpecificRowWins(String product, int mcc, Region region, Entry entry, long row) {
    String table =
        """
        sale,EUR,,,,,,0,6,,
        sale,EUR,,,,ecom,,0,5,,
        sale,EUR,,,domestic,,,0,4,,
        sale,EUR,,5812-5814,,,,0,3,,
        sale,EUR,,5812,,,,0,2,,
        sale,EUR,DEBIT,,,,,0,1,,
        """;
    assertThat(interchange(table, DAY).fee(sale(product, mcc, region, entry), 100)).isEqualTo(row);
  }

  @ParameterizedTest(name = "{0} in {1}, {2}: row {3}")
  @CsvSource({
    "SALE,   GBP, DOMESTIC, 1", // everything else
    "SALE,   EUR, DOMESTIC, 2",
    "REFUND, GBP, DOMESTIC, 3", // kind before currency
    "REFUND, EUR, DOMESTIC, 3",
    "REFUND, EUR, CROSS,    4", // region before both
    "CASH,   USD, DOMESTIC, 5",
  })
  void thenKindAndCurrencyDecide(Kind kind, String currency, Region region, long row) {
    String table =
        """
        ,,,,,,,0,1,,
        ,EUR,,,,,,0,2,,
        refund,,,,,,,0,3,,
        ,,,,cross,,,0,4,,
        cash,USD,,,,,,0,5,,
        cash,,,,,,,0,6,,
        """;
    Transaction transaction =
        TableSamples.transaction(kind, currency, "", 5812, region, Entry.CHIP);
    assertThat(interchange(table, DAY).fee(transaction, 100)).isEqualTo(row);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({"2026-06-30, 1", "2026-07-01, 2", "2026-12-31, 2", "2027-01-01, 3"})
  void aRowHoldsFromItsDayOn(LocalDate day, long fee) {
    String table =
        """
        sale,EUR,,,,,2027-01-01,0,3,,
        sale,EUR,,,,,,0,1,,
        sale,EUR,,,,,2026-07-01,0,2,,
        """;
    assertThat(interchange(table, day).fee(sale("", 1, Region.CROSS, Entry.CHIP), 100))
        .isEqualTo(fee);
  }

  @Test
  void withoutARowThereIsNoFee() {
    assertThat(
            interchange("refund,EUR,,,,,,0,3,,", DAY)
                .fee(sale("", 1, Region.CROSS, Entry.CHIP), 100))
        .isEqualTo(Interchange.NO_RULE);
  }

  @Test
  void schemeFeesAreRoundedOnceForAFile() {
    Tables tables = TableSamples.tables("", "clearing,,,,acquirer,,130\ncross,,,cross,issuer,,500");
    SchemeFees fees = new SchemeFees(tables.schemeFees(), DAY);
    for (int sale = 0; sale < 10_000; sale++) {
      fees.add(sale("", 5812, Region.DOMESTIC, Entry.CHIP), 1_200, "B", "A");
    }
    fees.add(sale("", 5812, Region.CROSS, Entry.CHIP), 10_000, "C", "A");
    assertThat(fees.total())
        .containsExactly(
            new SchemeFees.SchemeFee("clearing", "A", "EUR", 1_561, 12_010_000),
            new SchemeFees.SchemeFee("cross", "C", "EUR", 5, 10_000));
  }

  @Test
  void ofEachSchemeFeeTheMostSpecificRowApplies() {
    Tables tables =
        TableSamples.tables(
            "", "clearing,,,,acquirer,,1000\nclearing,refund,,,acquirer,,0\nother,,,,issuer,,10");
    SchemeFees fees = new SchemeFees(tables.schemeFees(), DAY);
    fees.add(sale("", 5812, Region.CROSS, Entry.CHIP), 100_000, "B", "A");
    fees.add(
        TableSamples.transaction(Kind.REFUND, "EUR", "", 5812, Region.CROSS, Entry.CHIP),
        100_000,
        "B",
        "A");
    assertThat(fees.total())
        .containsExactly(
            new SchemeFees.SchemeFee("clearing", "A", "EUR", 100, 200_000),
            new SchemeFees.SchemeFee("other", "B", "EUR", 2, 200_000));
  }

  @Property(seed = "31")
  void millionthsAreRoundedAsByDecimals(
      @ForAll @LongRange(min = 0, max = 999_999_999_999L) long amount,
      @ForAll @LongRange(min = 0, max = 1_000_000) long ppm) {
    BigDecimal exact = BigDecimal.valueOf(amount).multiply(BigDecimal.valueOf(ppm, 6));
    assertThat(Rounding.ofMillionths(amount, ppm))
        .isEqualTo(exact.setScale(0, RoundingMode.HALF_EVEN).longValueExact());
  }

  private static Interchange interchange(String table, LocalDate day) {
    return new Interchange(TableSamples.tables(table, "").interchange(), day);
  }

  private static Transaction sale(String product, int mcc, Region region, Entry entry) {
    return TableSamples.transaction(Kind.SALE, "EUR", product, mcc, region, entry);
  }
}
