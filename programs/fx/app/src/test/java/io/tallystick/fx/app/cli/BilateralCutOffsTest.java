package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.FixingName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A nets euros with B at 10:00, and dollars at 11:00. */
class BilateralCutOffsTest extends OwnDesk {
  @BeforeEach
  void separateTheCutOffs() throws IOException {
    table("netting", "member,currency,cut_off,zone", "B,EUR,10:00,UTC\nB,USD,11:00,UTC");
    importTables();
  }

  /** The number, currency and amount of each net that stands after a round at a time. */
  private List<String> netsAt(String time) throws IOException {
    at(DAY, time);
    ok("fixing run");
    assertThat(desk().save()).isTrue();
    return legs().stream()
        .filter(row -> !row.endsWith("void"))
        .map(row -> row.replaceFirst("B/N270113-(.*) \\w+", "$1"))
        .toList();
  }

  @Test
  void eachCurrencyIsNettedAtItsOwnCutOff() throws IOException {
    confirmed("B", "T1", 1000);
    confirmed("B", "T2", -400);
    advice("ADV1", "", 600, -750);

    assertThat(netsAt("10:01")).containsExactly("1 EUR 600");
    assertThat(netsAt("11:01")).containsExactly("1 EUR 600", "2 USD -750");
    assertThat(messages("B"))
        .containsSubsequence("NETT//B-N270113-1", "TRAD//002", "NETT//B-N270113-2", "TRAD//002");
    BilateralBook book = desk().settlements();
    assertThat(book.of("B").theirNetting(book.get(FixingName.parse("B/N270113-2")), "USD"))
        .contains("ADV1");
  }

  @Test
  void aTradeThatMissesOneCutOffJoinsNeitherNetUntilTwoPeopleMergeThem() throws IOException {
    confirmed("B", "T1", 1000);
    at(DAY, "10:30");
    confirmed("B", "T2", 400);
    assertThat(netsAt("11:01"))
        .containsExactly("1 EUR 1000", "2 EUR 400", "2 USD -500", "3 USD -1250");

    approved("fixing void B/N270113-1 B/N270113-2 B/N270113-3");

    assertThat(netsAt("11:05")).containsExactly("4 EUR 1400", "5 USD -1750");
  }

  @Test
  void anAmendmentBetweenTheCutOffsTakesThePlaceOfItsTrade() throws IOException {
    confirmed("B", "T1", 1000);
    confirmed("B", "T2", 400);
    netsAt("10:01");
    confirmed("B", "T3", 800, "amend,T2");

    assertThat(netsAt("11:01")).containsExactly("2 EUR 1800", "3 USD -2250");
    assertThat(messages("B")).contains(":23G:CANC", "PREV//N270113-1");
    BilateralDesk desk = desk();
    assertThat(desk.fixingRules().dueSince(desk.settlements().get(FixingName.parse("B/N270113-3"))))
        .isEqualTo(DAY + "T10:00:00Z");
  }

  @Test
  void aCancellationLeavesADifferenceOnlyInTheCurrencyThatIsOrdered() throws IOException {
    limitOfB("1000000");
    importTables();
    confirmed("B", "T1", -1000);
    advice("ADV1", "", -1000, 1250);
    netsAt("11:01");
    assertThat(pay()).hasSize(1);

    confirmed("B", "T2", -1000, "cancel,T1");

    assertThat(netsAt("11:05")).containsExactly("1 EUR -1000", "3 EUR 1000");
  }

  @ParameterizedTest
  @CsvSource({"16:00, 10:01", "16:00, 14:01", "21:00, 10:01"})
  void aReleaseIsOfferedAsSoonAsTheLimitHoldsANet(String dollarsClose, String time)
      throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments",
        "EUR,16:00,UTC,\nUSD," + dollarsClose + ",UTC,");
    importTables();
    confirmed("B", "T1", -1000);
    advice("ADV1", "", -1000, 1250);
    at(DAY, time);

    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("exposure_limit B");
    assertThat(ok("fixing run")).contains("fx fixing release " + NET);

    approved("fixing release " + NET);
    assertThat(pay()).containsExactly("B/EUR/N270113-1-B 1000");
  }

  @Test
  void pairsWithDifferentCutOffsShareOneDollarNet() throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments",
        "EUR,16:00,UTC,\nUSD,16:00,UTC,\nGBP,16:00,UTC,");
    table(
        "rates",
        "currency,usd_rate,haircut_ppm,valid_from",
        "EUR,1.25,0,2026-01-01\nGBP,1.5,0,2026-01-01");
    table(
        "netting",
        "member,currency,cut_off,zone",
        "B,EUR,10:00,UTC\nB,USD,10:00,UTC\nB,GBP,08:00,UTC");
    Path nostros = folder.resolve("tables/nostros.csv");
    Files.writeString(
        nostros,
        Files.readString(nostros)
            + "\nGBP-1,GBP,fx,NOSTDEFF,333333,AAAADEFF,UTC,2027-01-04,0,0,no");
    importTables();
    confirmed("B", "T1", 1000);
    String terms = "GBP,USD,100,150,1.5,2027-01-11," + DAY + ",,\n";
    ok("trade import " + file(TRADE_COLUMNS + "T2,A,B,sell," + terms + "XT2,B,A,buy," + terms));

    assertThat(netsAt("08:01")).containsExactly("1 GBP -100");
    assertThat(netsAt("10:01")).containsExactly("1 GBP -100", "2 EUR 1000", "2 USD -1100");
    assertThat(messages("B"))
        .containsSubsequence("NETT//EUR1000", "TRAD//001", "NETT//NUSD1100", "TRAD//002");
  }
}
