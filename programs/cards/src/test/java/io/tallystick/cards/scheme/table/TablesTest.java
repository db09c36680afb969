package io.tallystick.cards.scheme.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At most one row of a table matches any transaction. */
class TablesTest {
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "41111111, B",
    "41111199, C", // eight digits win over six
    "411111,   B",
    "541333,   A",
    "52345678, C",
    "53000000, nobody",
  })
  void theLongestRangeWins(String first, String member) {
    assertThat(
            TableSamples.tables("", "").bins().find(first).map(BinRange::member).orElse("nobody"))
        .isEqualTo(member);
  }

  @Test
  void amountsAreMinorUnits() {
    for (String max : List.of("500", "500.0")) {
      assertThat(fee(max).interchange().rows().get(0).max()).isEqualTo(500);
    }
    assertThatThrownBy(() -> fee("5.00")).hasMessageContaining("such as 500 for 5.00");
  }

  private static Tables fee(String max) {
    return TableSamples.tables("sale,EUR,,,,,,0,0,," + max, "");
  }

  @ParameterizedTest(name = "{0} sends ARNs of {1}: {2}")
  @CsvSource({
    "A, 541333, true",
    "B, 411111, true",
    "C, 411111, true",
    "A, 411111, false",
    "C, 525555, true",
    "C, 530000, false",
  })
  void anArnHoldsTheBeginningOfItsSendersBin(String member, String bin, boolean own) {
    assertThat(TableSamples.tables("", "").bins().acquires(member, bin)).isEqualTo(own);
  }

  @ParameterizedTest(name = "{0}: {1} beside {2}")
  @CsvSource(
      delimiter = '!',
      value = {
        "INTERCHANGE ! sale,EUR,,5812,,,,2000,,,      ! sale,EUR,,5812,,,,1000,,,",
        "INTERCHANGE ! sale,EUR,,5812-5814,,,,2000,,, ! sale,EUR,,5813-5820,,,,1000,,,",
        "INTERCHANGE ! ,EUR,,,,,,2000,,,              ! ,EUR,,0-9999,,,,1000,,,",
        "INTERCHANGE ! ,,,5812,,,2026-01-01,2000,,,   ! ,,,5812,,,2026-01-01,1000,,,",
        "BINS        ! 400000,409999,A,,AT            ! 405000,405000,B,,AT",
        "BINS        ! 405000,405000,B,,AT            ! 400000,409999,A,,AT",
        "SCHEME_FEES ! a,,EUR,,issuer,,10             ! a,,EUR,,issuer,,20",
        "DAYS        ! EUR,2026-12-22,2026-12-22T14:00Z ! EUR,2026-12-22,2026-12-22T15:00Z",
        "DAYS        ! EUR,2026-12-22,2026-12-22T14:00Z ! EUR,2026-12-23,2026-12-22T14:00Z",
        "DAYS        ! EUR,2026-12-22,2026-12-22T14:00Z ! EUR,2026-12-21,2026-12-22T15:00Z",
      })
  void overlappingRowsAreRefused(TableName table, String one, String other) {
    assertThatThrownBy(() -> TableSamples.tables(Map.of(table, one + '\n' + other)))
        .isInstanceOf(TallystickException.class)
        .hasMessage(
            table.fileName()
                + " line 3 and line 2 apply to the same transactions: keep one of them");
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '!',
      value = {
        "MEMBERS     ! a b,Bank,,EUR             ! member",
        "MEMBERS     ! A,Bank,,EURO              ! currencies",
        "MEMBERS     ! A,Ba\u001b[31mnk,,EUR      ! name",
        "BINS        ! 41111,41111,A,,AT         ! from",
        "BINS        ! 411111,41111299,A,,AT     ! to",
        "BINS        ! 411111,411111,X,,AT       ! member",
        "INTERCHANGE ! sale,EUR,,58122,,,,1,,,   ! mcc",
        "INTERCHANGE ! sale,EUR,,,,,,1.5,,,      ! ppm",
        "INTERCHANGE ! sale,EUR,,,,,,1,,5,4      ! max",
        "DAYS        ! EUR,2026-12-22,14:00      ! funding_until",
        "CAPS        ! A,EUR,-1                  ! stop_at",
      })
  void aBadValueIsNamedWithItsLine(TableName table, String row, String column) {
    assertThatThrownBy(() -> TableSamples.tables(Map.of(table, row)))
        .isInstanceOf(TallystickException.class)
        .hasMessageStartingWith(table.fileName() + " line 2, " + column + ": ");
  }

  @Test
  void aVersionIsThatOfTheContent() {
    Tables one = TableSamples.tables("sale,EUR,,742,,,,2000,5,,\nrefund,EUR,,,,,,1,,,", "");
    Tables other = TableSamples.tables("Refund,eur,,,,,,1,0,0,\n sale,EUR,,0742,,,,2000,5,,", "");
    assertThat(TableName.values())
        .allSatisfy(table -> assertThat(other.text(table)).isEqualTo(one.text(table)));
    assertThat(one.text(TableName.INTERCHANGE))
        .isEqualTo(
            """
            kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max
            refund,EUR,,,,,,1,0,0,
            sale,EUR,,0742,,,,2000,5,0,
            """);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '!',
      value = {
        "',,PREMIUM,,,,,12000,,,\n,,,,,,,2000,,,' ! 12000 2000",
        "',,,,,,,2000,,,'                         ! 2000",
        "',,,,,,,2000,5,,500'                     ! 2000",
        "',,PREMIUM,,,,,12000,,,\nTotal,,,,,,,14000,,,' ! 12000",
      })
  void theRuleForAllTheRestIsNoLineOfTotals(String rows, String ppm, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("interchange.csv");
    Files.writeString(file, String.join(",", TableName.INTERCHANGE.columns()) + '\n' + rows + '\n');
    assertThat(TableFiles.read(TableName.INTERCHANGE, file))
        .extracting(row -> row.text("ppm"))
        .containsExactly(ppm.split(" "));
  }

  @Test
  void aRefusalNamesTheFileThatWasRead(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("Members.CSV");
    Files.writeString(file, "member,currencies\nA,EUR\nB,EUR EURO\n");
    List<Row> rows = TableFiles.read(TableName.MEMBERS, file);
    assertThatThrownBy(() -> Tables.of(Map.of(TableName.MEMBERS, rows)))
        .hasMessage("Members.CSV line 3, currencies: three letters of ISO 4217");
  }

  @Test
  void rowsThatDifferInOneConditionAllLoad() {
    List<Row> rows = new ArrayList<>();
    for (int row = 0; row < 2_000; row++) {
      rows.add(
          new Row(
              "interchange.csv",
              row + 2,
              Map.of("product", "P" + row / 100, "mcc", Integer.toString(row % 100), "ppm", "1")));
    }
    assertThat(Tables.of(Map.of(TableName.INTERCHANGE, rows)).interchange().rows())
        .hasSize(rows.size());
  }

  @Test
  void aFileWithoutRowsIsRefusedWhereNothingWouldClear(@TempDir Path folder) throws IOException {
    Path bins = Files.writeString(folder.resolve("bins.csv"), "from,to,member,product,country\n");
    assertThatThrownBy(() -> TableFiles.read(TableName.BINS, bins)).hasMessageContaining("no rows");
    Path caps = Files.writeString(folder.resolve("caps.csv"), "member,currency,stop_at\n");
    assertThat(TableFiles.read(TableName.CAPS, caps)).isEmpty();
  }

  @Test
  void aFeeWithoutAShareIsAnErrorAndNotFree() {
    assertThatThrownBy(() -> TableSamples.tables("sale,EUR,,,,,,,5,,", ""))
        .hasMessageContaining("ppm: may not be empty");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '!',
      value = {"A,Bank A,,EUR USD", "A,,,EUR ; B,,,EUR USD ; C,,,EUR"})
  void membersAndTheirCurrenciesStay(String members) {
    Tables before = TableSamples.tables("", "");
    Tables after =
        TableSamples.tables(
            Map.of(TableName.MEMBERS, members.replace(" ; ", "\n"), TableName.BINS, ""));
    assertThatThrownBy(() -> after.refuseLost(before)).hasMessageContaining("has to stay");
    before.refuseLost(after);
  }

  @Test
  void aWindowSettlesOnTheFirstDayThatCanStillBeFunded() {
    Tables tables =
        TableSamples.tables(
            Map.of(
                TableName.DAYS,
                """
                EUR,2026-12-23,2026-12-23T14:00:00+01:00
                EUR,2026-12-22,2026-12-22 14:00:00+01:00
                """));
    assertThat(tables.settlementDay("EUR", Instant.parse("2026-12-22T13:00:00Z")))
        .hasValueSatisfying(day -> assertThat(day.day()).isEqualTo(LocalDate.parse("2026-12-23")));
    assertThat(tables.settlementDay("USD", Instant.parse("2026-12-22T13:00:00Z"))).isEmpty();
  }

  @ParameterizedTest(name = "position {0} of a cap of 100000: {1} %")
  @CsvSource({"-49999, 0", "-50000, 50", "-80000, 80", "-94999, 80", "-95000, 95", "95000, 0"})
  void capsRaiseAlarms(long position, int alarm) {
    assertThat(new Cap("A", "EUR", 100_000).alarm(-position)).isEqualTo(alarm);
  }
}
