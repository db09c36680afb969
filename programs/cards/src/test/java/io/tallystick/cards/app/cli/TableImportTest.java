package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import refuses a table whose omissions would change its meaning. A slash ends a line. */
class TableImportTest {
  private static final String REASONS = "reason,stage,days,fee,currency/";

  @TempDir Path folder;
  @TempDir Path tables;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());

  private String load(String file, String lines) throws IOException {
    Files.writeString(tables.resolve(file), lines.replace('/', '\n') + '\n');
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    CardsCommandLine.create(new ProgramContext(out, out, options -> ledger, clock, Map.of()))
        .execute("table", "import", tables.toString());
    return output.toString();
  }

  private String tasks() {
    return ShownPage.text(new CardsPages(ledger, new CardBank(), folder, clock).all(), "now");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
      interchange.csv ! kind,currency,mmc,ppm/sale,EUR,5411,1000               ! unknown column 'mmc'
      interchange.csv ! kind,,currency,ppm/sale,5411,EUR,1000                  ! unknown column 'column 2'
      scheme-fees.csv ! rule,currency,mcc,payer,ppm/x,EUR,5411,issuer,90       ! unknown column 'mcc'
      holds.csv       ! category,mode,seconds/5812,chip,60                     ! columns 'category', 'mode'
      members.csv     ! member,currencies,status/A,EUR,left                    ! unknown column 'status'
      bins.csv        ! from,to,member,country,switched/411111,411111,B,AT,yes ! unknown column 'switched'
      links.csv       ! member,certificate,side/B,,issuer                      ! unknown column 'side'
      scheme_fees.csv ! rule,currency,payer,ppm/x,EUR,issuer,90                ! save it as scheme-fees.csv
      Hold (1).csv    ! mcc,seconds/5812,60                                    ! save it as holds.csv
      holds.csv.txt   ! mcc,seconds/5812,60                                    ! save it as holds.csv
      """)
  void aMisnamedColumnOrFileIsRefusedByName(String file, String lines, String message)
      throws IOException {
    Clearer.load(ledger);
    int transfers = ledger.size();
    Files.writeString(tables.resolve("closes.csv"), "weekdays,at,zone\nmon-fri,18:00,UTC\n");

    assertThat(load(file, lines)).contains(file, message);
    assertThat(ledger.size()).isEqualTo(transfers);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
      x,chargeback,9,0,EUR                           ! a chargeback for x in EUR.
      ,chargeback,9,0,EUR/x,representment,9,0,EUR    ! a chargeback for any reason in EUR.
      x,chargeback,9,0,/x,representment,9,0,EUR      ! a chargeback for x in any currency.
      x,chargeback,none,0,                           ! line 2, days
      x,chargeback,9,0,EUR/,representment,9,0,       ! loaded now
      x,chargeback,9,0,EUR/x,representment,None,0,   ! loaded now
      """)
  void aChargebackRequiresARowForItsRepresentment(String rows, String message) throws IOException {
    Clearer.load(ledger);

    assertThat(load("reasons.csv", REASONS + rows)).contains(message);
  }

  @Test
  void aStoredChargebackWithoutRepresentmentHasATaskAndStopsNoOtherImport() throws IOException {
    Clearer.loadUnchecked(
        ledger,
        Map.of(TableName.MEMBERS, TableSamples.MEMBERS, TableName.REASONS, "x,chargeback,9,0,EUR"));
    assertThat(load("holds.csv", "mcc,seconds/5812,60")).contains("loaded now");
    assertThat(tasks()).contains("No acquirer can contest a chargeback for x in EUR");

    load("reasons.csv", REASONS + "x,chargeback,9,0,EUR/x,representment,none,0,EUR");

    assertThat(tasks()).doesNotContain("No acquirer can contest");
  }

  @Test
  void fundingRequiresTheCalendarOfItsCurrency() throws IOException {
    Clearer.load(ledger);
    assertThat(load("funding.csv", "currency,days,at,pay_out/SGD,1,14:00,no"))
        .contains("holidays_missing", "SGD");
    assertThat(load("holidays.csv", "currency,date,open/SGD,2027-01-01,no"))
        .contains("funding: 1 row, loaded now");
  }

  @Test
  void theEndOfTheStatedDeadlinesHasATask() throws IOException {
    String task = "No further funding deadline is stated for EUR";
    Clearer.load(ledger);
    Clearer.load(ledger, Map.of(TableName.DAYS, "EUR,2026-12-22,2026-12-22T14:00:00Z"));
    assertThat(tasks()).doesNotContain(task);
    ledger.pass(Duration.ofDays(2));
    Clearer.load(ledger, Map.of(TableName.HOLDS, "5812,,60,0"));
    assertThat(tasks()).contains(task);

    load("funding.csv", "currency,days,at,pay_out/EUR,1,14:00,no");

    assertThat(tasks()).doesNotContain(task);
  }
}
