package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loading tables as an operator: errors, and how corrected holidays take effect. */
class LoadTablesTest {
  private static final String TRADES =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,tenor\n"
          + "1,A,B,buy,EUR,JPY,100.00,16000,160,2026-12-22,SP\n";

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private Ledger asked = ledger;
  private final StringWriter text = new StringWriter();
  private final Instant now = Instant.parse("2026-12-22T12:00:00Z");

  private int run(String... arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(out, out, options -> asked, () -> now, Map.of("USER", "anna"));
    String[] all = Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--folder";
    all[arguments.length + 1] = folder.resolve("fx").toString();
    int exitCode = FxCommandLine.create(context).execute(all);
    out.flush();
    return exitCode;
  }

  private String load(String... files) throws IOException {
    Path tables = Files.createDirectories(folder.resolve("tables" + ledger.size()));
    for (int at = 0; at < files.length; at += 2) {
      Files.writeString(tables.resolve(files[at]), files[at + 1]);
    }
    run("table", "import", tables.toString());
    return text.toString();
  }

  @Test
  void anUnknownColumnIsRefusedWhereItMayStandForAnOptionalOne() throws IOException {
    assertThat(load("matching.csv", "cut_off,zone,Margin\n17:00,UTC,5\n"))
        .contains("table_column_unknown", "'Margin'", "tolerance");
  }

  @BeforeEach
  void loadTables() throws IOException {
    assertThat(
            load(
                "members.csv", "member,name,aggregate_limit_usd\nA,Alpha,0\nB,Beta,0\n",
                "limits.csv", "member,currency,short_limit\n",
                "rates.csv", "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1,0,2026-01-01\n",
                "currencies.csv",
                    "currency,cut_off,zone,instalments\nEUR,15:00,UTC,1\nUSD,15:00,UTC,1\n"))
        .contains("loaded now");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rates  | EURO,1.1,0,2026-01-01\\nUSD,1,0,2026-01-01 | rate_missing: rates.csv: line 2, currency "EURO": currencies.csv does not list this currency, and EUR has no rate
          rates  | EUR,1.1,0,2026-01-01\\nEUR,1.2,0,2026-01-01 | row_repeated: rates.csv: line 3, usd_rate "EUR 1.2": line 2 has a different rate
          rates  | EUR,1.1,0,2026-01-01\\nEUR,1.1,0,2026-01-01 00:00Z | loaded now: rates
          rates  | EUR,1.1,0,2026-01-01\\nUSD,1.08,0,2026-01-01 | rate_unusual: rates.csv: line 3, usd_rate "USD 1.08": one USD is usually worth 1 dollars
          limits | A,GBP,1.00 | ledger_unknown: limits.csv: line 2, currency "GBP": currencies.csv does not list this currency
          members | A/B,x,0 | trade_id_malformed: members.csv: line 2, member "A/B": up to 11 of
          rates  | EUR,1.1,x,2026-01-01 | rates.csv: line 2, haircut_ppm "x"
          limits | C,EUR,1.00 | member_unknown: limits.csv: line 2, member "C": members.csv does not list this member
          limits | A,EUR,0.00\\nA,EUR,0.00 | row_repeated: limits.csv: line 3, currency "EUR"
          members | A,Alpha,0\\nB,Beta,0\\nA,Other,0 | row_repeated: members.csv: line 4, member "A"
          currencies | EUR,15:00,UTC,1\\nUSD,15:00,UTC,1\\nEUR,16:00,UTC,1 | row_repeated: currencies.csv: line 4, currency "EUR"
          holidays | EUR,2026-12-24,no\\nEUR,24.12.2026,yes | row_repeated: holidays.csv: line 3, date "2026-12-24"
          holidays | EURO,2026-12-24,no | currency_unknown: holidays.csv: line 2, currency "EURO": currencies.csv does not list this currency
          holidays | EUR,2026-12-24,maybe | value_invalid: holidays.csv: line 2, open "maybe": yes if
          """)
  void refusalsNameTheFileAndTheLine(String table, String rows, String answer) throws IOException {
    String header =
        switch (table) {
          case "rates" -> "currency,usd_rate,haircut_ppm,valid_from";
          case "limits" -> "member,currency,short_limit";
          case "members" -> "member,name,aggregate_limit_usd";
          case "currencies" -> "currency,cut_off,zone,instalments";
          default -> "currency,date,open";
        };
    assertThat(load(table + ".csv", header + '\n' + rows.replace("\\n", "\n") + '\n'))
        .contains(answer);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # multiplier,venue,reset_at,zone of A's two sessions | output
          1,EBS,17:00,America/New_York | 1000000,ebs,, | loaded now: fix-sessions
          1,EBS,,                      | 1,,,          | line 3: The column venue is required
          ,EBS,,                       | 1,EBS,,       | line 2: The column multiplier is required
          1,E B S,,                    | 1,EBS,,       | venue "E B S": up to 64
          1,EBS,17:00,                 | 1,EBS,,       | line 2, zone
          1,EBS,late,UTC               | 1,EBS,,       | reset_at "late": a time such as
          """)
  void venuesAndResetsOfSessions(String first, String second, String expected) throws IOException {
    String table =
        "member,comp_id,port,certificate,side_of,multiplier,venue,reset_at,zone\nA,a,9001,%1$s,base,%2$s\nA,b,9002,%1$s,base,%3$s\nB,c,9003,%4$s,base,1,C,,\n"
            .formatted("a".repeat(64), first, second, "b".repeat(64));
    assertThat(load("fix-sessions.csv", table)).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          56,plain | loaded now: fix-sessions
          1,desk   | loaded now: fix-sessions
          0,desk   | counterparty_role "0": a PartyRole
          ,FIX50   | dictionary "FIX50": desk if
          """)
  void dialectsOfSessions(String cells, String expected) throws IOException {
    String table =
        "member,comp_id,port,certificate,side_of,venue,multiplier,counterparty_role,dictionary\nA,a,9001,%s,base,A,1,%s\n";
    assertThat(load("fix-sessions.csv", table.formatted("a".repeat(64), cells))).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          FIX.5.0SP2,fix.example,B1,1000000,far,A | loaded now: fix-sessions
          ,fix.example,A1,,,                      | comp_id "THE VENUE"
          FIX.4.2,fix.example,B1,,,               | version "FIX.4.2": FIX.4.4 or
          ,fix.example:443,B1,,,                  | host "fix.example:443": a host name
          ,fix.example,B1,250,,                   | multiplier "250": a power of ten
          ,fix.example,B1,,both,                  | swap_side "both": near or far
          ,fix.example,B1,,,B                     | counterparty "B": another member
          """)
  void twoBanksConnectToOneVenue(String cellsOfB, String expected) throws IOException {
    String table =
        """
        member,comp_id,port,certificate,side_of,venue,subscribe,version,host,own_comp_id,multiplier,swap_side,counterparty
        A,THE VENUE,9001,%1$s,base,V,no,,fix.example,A1,1,,
        B,THE VENUE,9001,%1$s,base,V,no,%2$s
        """;
    assertThat(load("fix-sessions.csv", table.formatted("a".repeat(64), cellsOfB)))
        .contains(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'', loaded now: members",
    "AAAA00LEI00000000042, 'row_repeated: members.csv: line 3, lei'",
    "BBBBUS33, an LEI"
  })
  void leisAreChecked(String ofB, String expected) throws IOException {
    String table = "member,name,aggregate_limit_usd,lei\nA,,0,aaaa00lei00000000042\nB,,0," + ofB;
    assertThat(load("members.csv", table + '\n')).contains(expected);
  }

  @Test
  void loadingAHolidayNamesTheOpenTradesOfThatDay() throws IOException {
    String row = "%s,A,B,buy,EUR,USD,100.00,110.00,1.1,2026-12-22,%s\n";
    Path trades =
        Files.writeString(
            folder.resolve("trades.csv"),
            "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n"
                + row.formatted("1", "2027-01-12")
                + row.formatted("2", "2027-01-12")
                + row.formatted("3", "2027-01-13"));
    assertThat(run("trade", "import", trades.toString())).isZero();
    run("trade", "cancel", "A/2");
    Path tables = Files.createDirectories(folder.resolve("holidays"));
    Files.writeString(tables.resolve("holidays.csv"), "currency,date,open\nUSD,2027-01-12,no\n");

    assertThat(run("table", "import", tables.toString())).isZero();
    assertThat(text.toString()).containsPattern("2027-01-12 is a holiday .*: A/1\\R");
    run("table", "import", tables.toString(), "--json");
    assertThat(text.toString().replaceAll("\\s", ""))
        .contains("\"trades_on_holidays\":[{\"trade\":\"A/1\",\"value_date\":\"2027-01-12\"}]");
  }

  @Test
  void anOrderKeepsTheHolidaysOfItsBooking() throws IOException {
    long beforeNs = ledger.newestNs();
    Path tables = Files.createDirectories(folder.resolve("holidays"));
    Files.writeString(tables.resolve("holidays.csv"), "currency,date,open\nUSD,2027-01-12,no\n");
    assertThat(run("table", "import", tables.toString())).isZero();

    assertThat(List.of(beforeNs, ledger.newestNs()))
        .map(atNs -> new SharedTables(ledger).calendarsAt(atNs).orElseThrow())
        .map(calendars -> calendars.businessDayFrom("USD", LocalDate.of(2027, 1, 12)).toString())
        .containsExactly("2027-01-12", "2027-01-13");
  }

  /** X and Y stand for fingerprints. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          members      | A,,0,aaaadeff\\nB,,0,               | loaded now: members
          members      | A,,0,AAAADEFF\\nB,,0,AAAADEFFXXX    | row_repeated: members.csv: line 3, bic
          members      | A,,0,AAAA\\nB,,0,                   | line 2, bic "AAAA": a BIC of 8 or 11
          currencies   | EUR,15:00,UTC,1/1,8:00/9:00\\nUSD,15:00,UTC,1, | loaded now: currencies
          currencies   | EUR,15:00,UTC,1/1,8:00              | due_at "08:00": one time for each of the 2
          currencies   | EUR,15:00,UTC,1/1,9:00/8:00         | in ascending order
          day          | 7:00,17:00,Europe/Berlin            | loaded now: day
          day          | ''                                  | loaded now: day
          day          | 17:00,7:00,UTC                      | closes "7:00": a time after opens
          day          | 7:00,17:00,Berlin                   | zone "Berlin": a zone such as
          fix-sessions | A,a,9001,X,base\\nA,b,9002,X,currency | loaded now: fix-sessions
          fix-sessions | A,a,9001,X,                         | base if Side (54) refers to
          fix-sessions | C,a,9001,X,base                     | members.csv has no such member
          fix-sessions | A,../a,9001,X,base                  | comp_id "../a": up to 64
          fix-sessions | A,a,9001,a.crt,base                 | certificate "a.crt": no such file
          fix-sessions | A,a,9001,X,base\\nB,b,9001,Y,base   | row_repeated: fix-sessions.csv: line 3, port
          fix-sessions | A,a,9001,X,base\\nB,b,9002,X,base   | A has the same one
          """)
  void bicsHoursAndSessionsAreChecked(String table, String rows, String answer) throws IOException {
    String header =
        switch (table) {
          case "members" -> "member,name,aggregate_limit_usd,bic";
          case "currencies" -> "currency,cut_off,zone,instalments,due_at";
          case "day" -> "opens,closes,zone";
          default -> "member,comp_id,port,venue,multiplier,certificate,side_of";
        };
    String filled =
        rows.replace("\\n", "\n")
            .replaceAll(",900[12]", "$0,V,1")
            .replace(",X,", ",%s,".formatted("ab".repeat(32)))
            .replace(",Y,", ",%s,".formatted("cd".repeat(32)));
    assertThat(load(table + ".csv", header + '\n' + filled + '\n')).contains(answer);
  }

  @Test
  void aTableWithoutTheOptionalColumnIsStoredWithoutIt() {
    run("table", "show", "members");
    assertThat(text.toString()).startsWith("member,name,aggregate_limit_usd\n");
  }

  @Test
  void aPayInLooksItsTransferUpOnlyForJson() {
    List<Id> lookedUp = new ArrayList<>();
    asked =
        new ForwardingLedger(ledger) {
          @Override
          public PublicId publicId(Id id) {
            lookedUp.add(id);
            return super.publicId(id);
          }
        };
    assertThat(run("member", "pay-in", "A", "EUR", "5", "--reference", "r")).isZero();
    assertThat(lookedUp).isEmpty();
    assertThat(run("member", "pay-in", "A", "EUR", "5", "--reference", "r", "--json")).isZero();
    assertThat(text.toString()).contains(ledger.publicId(lookedUp.get(0)).toReference());
  }

  @Test
  void aCurrencyThatCanHaveNoLedgerIsNamedWithItsFile() throws IOException {
    asked =
        new ForwardingLedger(ledger) {
          @Override
          public Map<String, Integer> scales(Set<String> ledgers) {
            throw TallystickException.of(ErrorKind.INVALID, "field_missing", "XXQ is no code");
          }
        };
    assertThat(load("currencies.csv", "currency,cut_off,zone,instalments\nXXQ,15:00,UTC,1\n"))
        .contains(
            "field_missing: currencies.csv: XXQ is no code: correct it, or create its ledger");
  }

  /** Yen per dollar and dollars per yen are confused. */
  @Test
  void aNameThatSteersATerminalIsRefusedWithItsLine() throws IOException {
    assertThat(load("members.csv", "member,name,aggregate_limit_usd\nA,\u001b[31mRed,0\n"))
        .contains("value_invalid: members.csv: line 2, name \"?[31mRed\": text without control");
  }

  @Test
  void aFirstRateOutsideTheCustomaryRangeIsTakenOnceItIsChecked() throws IOException {
    String currencies = "currency,cut_off,zone,instalments\nEUR,15:00,UTC,1\nJPY,15:00,UTC,1\n";
    String rates =
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1,0,2026-01-01\nJPY,155.20,0,2026-01-01\n";
    assertThat(load("currencies.csv", currencies, "rates.csv", rates))
        .contains("rate_unusual: rates.csv: line 3, usd_rate \"JPY 155.2\"")
        .contains("one JPY is usually worth 0.005 to 0.015 dollars");
    Path tables = folder.resolve("tables" + ledger.size());
    assertThat(run("table", "import", tables.toString(), "--rates-checked")).isZero();
    assertThat(load("rates.csv", rates.replace("155.20", "0.0064")))
        .as("it is far from the one before")
        .contains("rate_jumps");
  }

  /** Spot of 22 December is the 24th, until the desk receives a holiday in Tokyo on that day. */
  @Test
  void aStatedHolidayMovesNewTradesAndKeepsThoseThatComeAgain() throws IOException {
    load(
        "currencies.csv",
        "currency,cut_off,zone,instalments\nEUR,15:00,UTC,1\nJPY,15:00,UTC,1\n",
        "rates.csv",
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1,0,2026-01-01\n"
            + "JPY,0.0064,0,2026-01-01\n");
    Path trades = Files.writeString(folder.resolve("trades.csv"), TRADES);
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    assertThat(load("holidays.csv", "currency,date,open\nJPY,2026-12-24,no\n"))
        .contains("loaded now: holidays");
    assertThat(run("calendar", "show", "2026-12-22", "EUR/JPY", "--tenor", "SP")).isZero();
    assertThat(text.toString()).contains("2026-12-28").contains("2026-12-24 JPY");

    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    Files.writeString(trades, TRADES.replace("1,A,B,buy", "1,B,A,sell"));
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    assertThat(run("trade", "list")).isZero();
    assertThat(text.toString())
        .containsPattern("A/1 .* 2026-12-24 .*ALLEGED")
        .containsPattern("B/1 .* 2026-12-28 .*ALLEGED");
    Files.writeString(trades, TRADES.replace("SP", "1W"));
    assertThat(run("trade", "import", trades.toString())).isEqualTo(1);
    assertThat(text.toString()).as("another tenor is another trade").contains("trade_id_conflict");

    load("holidays.csv", "currency,date,open\n");
    assertThat(run("calendar", "show", "2026-12-22", "EUR/JPY", "--tenor", "SP")).isZero();
    assertThat(text.toString()).contains("2026-12-24");
    Files.writeString(trades, TRADES.replace("1,A,B,buy", "1,B,A,sell"));
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # tolerance | answer
          ''          | loaded now: matching
          1.0         | loaded now: matching
          1000        | loaded now: matching
          1001        | whole minor units from 0 to 1000
          0.01        | line 2, tolerance "0.01": whole minor units from 0 to 1000, such as 1 for a cent
          1.00        | whole minor units
          -1          | whole minor units
          """)
  void theToleranceIsInWholeMinorUnits(String tolerance, String answer) throws IOException {
    assertThat(load("matching.csv", "cut_off,zone,tolerance\n06:30,UTC," + tolerance + '\n'))
        .contains(answer);
  }

  @Test
  void aToleranceAppliesOnceItIsInForceAndListsShowWhatSettles() throws IOException {
    Path trades =
        Files.writeString(
            folder.resolve("trades.csv"),
            TRADES.replace("EUR,JPY,100.00,16000,160", "EUR,USD,100.00,110.00,1.1")
                + "1,B,A,sell,EUR,USD,100.00,110.01,1.1,2026-12-22,SP\n");
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    String[] tables = {
      "matching.csv", "cut_off,zone,tolerance\n06:30,UTC,1\n",
      "limits.csv", "member,currency,short_limit\nA,EUR,1.00\n"
    };
    assertThat(load(tables)).contains("second person");
    run("trade", "list");
    assertThat(text.toString()).contains("ALLEGED").doesNotContain("MATCHED");

    ledger.approveAll();
    assertThat(load(tables)).contains("loaded now");
    run("trade", "list");
    assertThat(text.toString()).containsPattern("B/1 .* USD 110.00 \\(stated 110.01\\) .* MATCHED");
    run("trade", "list", "--json");
    assertThat(text.toString()).containsOnlyOnce("\"receives\" : \"110.00\"");
    Path again = Files.writeString(folder.resolve("again.json"), text.toString());
    assertThat(run("trade", "import", again.toString())).as(text.toString()).isZero();
  }

  @Test
  void tablesThatAreInForceAreShown() throws IOException {
    load("holidays.csv", "currency,date,open\nEUR,24.12.2026,No\n");
    assertThat(run("table", "list")).isZero();
    assertThat(text.toString().replaceAll(" +", " "))
        .startsWith("table rows loaded at\nmembers 2 20")
        .containsPattern("holidays 1 20[-0-9]+T");
    assertThat(run("table", "show", "holidays")).isZero();
    assertThat(text.toString()).isEqualTo("currency,date,open\nEUR,2026-12-24,No\n");
    assertThat(run("table", "show", "rates", "--json")).isZero();
    assertThat(text.toString()).contains("EUR,1.1,0,2026-01-01");
    assertThat(run("table", "show", "matching")).isEqualTo(1);
    assertThat(run("table", "show", "prices")).isEqualTo(2);
  }
}
