package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.nostro.desk.ForgottenFiles;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value date from its trades to its pay-outs, using an operator's commands. */
class FxCommandLineTest {
  private static final String HEADER =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,"
          + "value_date\n";
  private static final String DATES = ",2026-11-10,2026-11-12\n";

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final StringWriter text = new StringWriter();
  private Instant now = Instant.parse("2026-11-10T12:00:00Z");

  private int run(String... arguments) {
    return runIn("fx", arguments);
  }

  /** Runs a command with one machine's folder. */
  private int runIn(String machine, String... arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(out, out, options -> ledger, () -> now, Map.of("USER", "anna"));
    String[] all = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--folder";
    all[arguments.length + 1] = folder.resolve(machine).toString();
    int exitCode = FxCommandLine.create(context).execute(all);
    out.flush();
    return exitCode;
  }

  private String words() {
    return text.toString().replaceAll("\\s+", " ");
  }

  private Path write(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content);
  }

  @BeforeEach
  void loadTables() throws IOException {
    Path tables = Files.createDirectories(folder.resolve("tables"));
    Files.writeString(
        tables.resolve("members.csv"),
        "member,name,aggregate_limit_usd\nA,Alpha Bank,50000000\nB,Beta,50000000\nC,Gamma,0\n");
    Files.writeString(
        tables.resolve("limits.csv"),
        "member,currency,short_limit\nA,USD,10000000.00\nB,EUR,10000000.00\n");
    Files.writeString(
        tables.resolve("rates.csv"),
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1,50000,2026-01-01\n"
            + "USD,1,0,2026-01-01\nJPY,0.0067,50000,2026-01-01\n");
    Files.writeString(
        tables.resolve("currencies.csv"),
        "currency,cut_off,zone,instalments\nEUR,15:00,Europe/Berlin,34/33/33\n"
            + "USD,15:00,America/New_York,1\n");
    assertThat(run("schedule", "show")).isEqualTo(1);
    assertThat(text.toString()).contains("load them with ./tallystick fx table import DIR");
    assertThat(run("table", "import", tables.toString())).as(text.toString()).isEqualTo(4);
    assertThat(text.toString()).contains("2 limits wait for a second person");
    ledger.approveAll();
    assertThat(run("table", "import", tables.toString())).isZero();
    assertThat(text.toString()).contains("short limit of A: USD 10,000,000.00, was 0.00");
  }

  @Test
  void everyMachineWorksByTheTablesThatTheLedgerNames() throws IOException {
    Path copy = folder.resolve("other/tables/rates.csv");
    assertThat(runIn("other", "risk", "show", "A")).as(text.toString()).isZero();
    String rates = Files.readString(copy);
    assertThat(rates).contains("EUR,1.1,50000,2026-01-01");
    Files.writeString(copy, rates.replace("1.1", "9.9"));

    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(news.resolve("rates.csv"), rates.replace("1.1", "1.2"));
    assertThat(run("table", "import", news.toString())).isZero();
    assertThat(text.toString()).startsWith("loaded now: rates");
    assertThat(runIn("other", "schedule", "show")).isZero();
    assertThat(copy).content().contains("EUR,1.2,50000,2026-01-01");
  }

  @Test
  void aLargeImportLeavesASnapshotForTheNextCommand() throws IOException {
    Path snapshot = folder.resolve("fx/desk.snapshot");
    StringBuilder rows = new StringBuilder(HEADER + "0,A,B,buy,EUR,USD,100.00,110.00,1.1" + DATES);
    assertThat(run("trade", "import", write("trades.csv", rows.toString()).toString())).isZero();
    assertThat(snapshot).doesNotExist();
    for (int trade = 1; trade <= 10_000; trade++) {
      rows.append(trade).append(",A,B,buy,EUR,USD,100.00,110.00,1.1").append(DATES);
    }
    assertThat(run("trade", "import", write("trades.csv", rows.toString()).toString())).isZero();
    assertThat(snapshot).exists();
  }

  @Test
  void aPayOutWhoseFileOutlivesARecoveryIsBookedOnce() throws IOException {
    run("member", "pay-in", "C", "EUR", "100", "--reference", "in-1");
    ledger.approveAll();
    long fundedNs = ledger.newestNs();
    assertThat(run("member", "pay-out", "C", "EUR", "60", "--reference", "out-1")).isZero();
    ledger.recover(fundedNs, 0);
    ledger.confirmRestore();
    Path fx = folder.resolve("fx");
    MemberMoney money = new DeskBank(new DeskOfFolder(new DeskFolder(fx), () -> now)).money(ledger);
    new ForgottenFiles(money, fx.resolve("bank")).setAside();

    assertThat(run("member", "pay-out", "C", "EUR", "60", "--reference", "out-1")).isEqualTo(1);
    assertThat(run("member", "pay-out", "C", "EUR", "41", "--reference", "out-2")).isEqualTo(1);
    assertThat(text.toString()).contains("pay_out_undecided");
    new ForgottenDecisions(money, new BankTables(List.of(), List.of(), List.of("C")))
        .confirm(OrderBook.of(money).forgotten().payOuts().undecided().get(0));
    ledger.approveAll();

    assertThat(run("member", "pay-out", "C", "EUR", "60", "--reference", "out-1")).isZero();
    assertThat(text.toString()).contains("was done before");
    assertThat(fx.resolve("payments")).isEmptyDirectory();
    assertThat(run("member", "pay-out", "C", "EUR", "41", "--reference", "out-2")).isEqualTo(1);
    assertThat(run("member", "pay-out", "C", "EUR", "40", "--reference", "out-2")).isZero();
  }

  @Test
  void aBankWithMoneyOrALimitStaysInTheTables() throws IOException {
    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(news.resolve("limits.csv"), "member,currency,short_limit\nB,EUR,1\n");
    Files.writeString(news.resolve("members.csv"), "member,name,aggregate_limit_usd\nB,Beta,1\n");
    assertThat(run("table", "import", news.toString())).isEqualTo(1);
    assertThat(text.toString())
        .contains("row_needed: table \"fx:A:USD\": it has a balance or a limit");
    assertThat(run("risk", "show", "A")).isZero();
    Files.writeString(news.resolve("members.csv"), "member,name,aggregate_limit_usd\n");
    assertThat(run("table", "import", news.toString())).isEqualTo(1);
    assertThat(text.toString()).contains("table_empty: table \"members.csv\": it has no rows");
  }

  @Test
  void settlementInstructionsInUnknownCurrenciesAreRefused() throws IOException {
    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(
        news.resolve("settlement-instructions.csv"),
        "member,currency,bic,account\nA,EURO,AAAAATWW,1\n");
    assertThat(run("table", "import", news.toString())).isEqualTo(1);
    assertThat(text.toString())
        .contains("line 2, currency \"EURO\": currencies.csv does not list this currency");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rates.csv   | EUR,1.1,50000,2026-01-01\\nUSD,1,0,2026-01-01     | loaded now: rates
          rates.csv   | EUR,1.1,50000,2026-01-01                         | loaded now: rates
          rates.csv   | USD,1,0,2026-01-01                               | rate_missing: currency "EUR"
          rates.csv   | EUR,1.1,50000,2999-01-01                         | keep the previous rows
          rates.csv   | EUR,110,50000,2026-01-01\\nUSD,1,0,2026-01-01     | rate_jumps: rates.csv: line 2, usd_rate "EUR 110"
          rates.csv   | EUR,0.5,50000,2026-01-01\\nUSD,1,0,2026-01-01     | the previous rate is 1.1
          rates.csv   | EUR,1.1,50000,2026-01-01\\nUSD,1,0,2026-01-01\\nEURO,1.2,0,2026-01-01 | currencies.csv lacks EURO
          Rates.CSV   | EUR,1.2,50000,2026-01-01\\nUSD,1,0,2026-01-01     | EUR from 2026-01-01T00:00:00Z: USD 1.2, haircut 5 %, was 1.1
          """)
  void newRatesAreToldAndSlipsRefused(String file, String rows, String answer) throws IOException {
    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(
        news.resolve(file),
        "currency,usd_rate,haircut_ppm,valid_from\n" + rows.replace("\\n", "\n") + '\n');
    run("table", "import", news.toString());
    assertThat(text.toString()).contains(answer);
  }

  @Test
  void aRateFarFromTheOneBeforeIsTakenOnceSomebodyHasCheckedIt() throws IOException {
    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(
        news.resolve("rates.csv"),
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,3.3,50000,2026-01-01\nUSD,1,0,2026-01-01\n");
    assertThat(run("table", "import", news.toString())).isEqualTo(1);
    assertThat(run("table", "import", news.toString(), "--rates-checked")).isZero();
    assertThat(run("table", "import", news.toString())).as("it is in force").isZero();
  }

  @Test
  void filesThatAreNoTablesAreNamed() throws IOException {
    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(news.resolve("limits.csv"), "member,currency,short_limit\n");
    Files.writeString(news.resolve("members (2).csv"), "");
    run("table", "import", news.toString());
    assertThat(text.toString()).contains("no table has this name: members (2).csv");
    Files.writeString(
        news.resolve("members.csv"), "member,name,aggregate_limit_usd\n../A,Alpha,1\n");
    assertThat(run("table", "import", news.toString())).isEqualTo(1);
    assertThat(text.toString()).contains("../A");
  }

  @Test
  void valueDatesAreListedAndTradesShownThroughTheirLife() throws IOException {
    Path trades =
        write(
            "trades.csv",
            HEADER
                + ("1,C,B,sell,EUR,USD,100.00,110.00,1.1" + DATES)
                + ("1,B,C,buy,EUR,USD,100.00,110.00,1.1" + DATES)
                + "2,A,B,buy,EUR,USD,10.00,11.00,1.1,2026-11-10,2026-11-13\n");
    assertThat(run("trade", "import", trades.toString())).as(words()).isZero();

    assertThat(run("value-date", "list")).isZero();
    assertThat(words()).contains("2026-11-13 not opened 1 0 2026-11-12 not opened 0 1");
    assertThat(run("trade", "show", "C/1")).isZero();
    assertThat(words())
        .contains(
            "C/1 B USD 110.00 EUR 100.00 2026-11-12 MATCHED B/1",
            "side sell EUR/USD rate 1.1 trade date 2026-11-10");
    assertThat(run("trade", "show", "C/2")).isEqualTo(1);
    assertThat(words()).contains("trade_not_found", "no trade C/2");

    now = Instant.parse("2026-11-12T07:00:00Z");
    run("value-date", "open", "2026-11-12");
    run("value-date", "list", "--json");
    assertThat(words())
        .contains(
            "\"value_dates\"",
            "\"value_date\" : \"2026-11-12\", \"state\" : \"open\", \"unmatched\" : 0, \"to_settle\" : 1");
    run("value-date", "close", "2026-11-12");
    run("value-date", "list");
    assertThat(words()).contains("2026-11-12 closed 0 0");
    run("trade", "show", "C/1", "--json");
    assertThat(words()).startsWith("{").contains("\"state\" : \"FAILED\"");
  }

  @Test
  void membersAreListedWithTheirState() {
    run("default", "suspend", "B");
    ledger.approveAll();
    assertThat(run("default", "suspend", "B")).as(words()).isZero();

    assertThat(run("member", "list")).isZero();
    assertThat(words()).contains("A Alpha Bank active B Beta suspended C Gamma active");
    run("member", "list", "--json");
    assertThat(words()).contains("\"members\" : [ { \"member\" : \"A\", \"name\" : \"Alpha Bank\"");
  }

  /** Two opposite trades between two banks without funds: their net positions are zero. */
  @Test
  void offsettingTradesSettleWithoutFundingUnlessAHoldIsInTheWay() throws IOException {
    Path trades =
        write(
            "trades.csv",
            HEADER
                + ("1,C,B,sell,EUR,USD,100.00,110.00,1.1" + DATES)
                + ("1,B,C,buy,EUR,USD,100.00,110.00,1.1" + DATES)
                + ("2,B,C,sell,EUR,USD,100.00,110.00,1.1" + DATES)
                + ("2,C,B,buy,EUR,USD,100.00,110.00,1.1" + DATES));
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    now = Instant.parse("2026-11-12T07:00:00Z");
    assertThat(run("value-date", "open", "2026-11-12")).isZero();
    ledger.hold("fx:B:EUR", 1);
    assertThat(run("value-date", "settle")).isEqualTo(1);
    assertThat(text.toString()).contains("waiting: 2 (").contains("Funds may be on hold");
    ledger.release("fx:B:EUR");
    assertThat(run("value-date", "settle")).isZero();
    assertThat(text.toString()).contains("trades settled: 2; waiting: 0");
  }

  @Test
  void aTradeIsAmendedToItsCounterpartOnceAndOnlyWhileBothAreUnmatched() throws IOException {
    Path trades =
        write(
            "trades.csv",
            HEADER
                + ("1,A,B,buy,EUR,USD,100.00,110.01,1.1" + DATES)
                + ("2,A,B,buy,EUR,USD,200.00,220.00,1.1" + DATES)
                + ("1,B,A,sell,EUR,USD,100.00,110.00,1.1" + DATES));
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    assertThat(run("trade", "amend", "A/1", "--like", "A/2")).isOne();
    assertThat(words()).contains("name one that is alleged to A");
    for (int time = 0; time < 2; time++) {
      assertThat(run("trade", "amend", "A/1", "--like", "B/1")).as(text.toString()).isZero();
      assertThat(words()).contains("USD 110.00", "MATCHED B/1");
    }
    assertThat(run("trade", "amend", "A/2", "--like", "B/1")).isOne();
    assertThat(words()).contains("B/1 is matched");
    run("trade", "list");
    assertThat(words()).containsOnlyOnce("CANCELLED").containsOnlyOnce("ALLEGED");
  }

  @Test
  void closingADayTellsWhoFailedAndWhatTheOthersNeedNow() throws IOException {
    Path trades =
        write(
            "trades.csv",
            HEADER
                + ("1,B,C,buy,EUR,USD,100.00,110.00,1.1" + DATES)
                + ("1,C,B,sell,EUR,USD,100.00,110.00,1.1" + DATES)
                + "2,A,B,buy,EUR,USD,200.00,220.00,1.1,2026-11-10,2026-11-13\n"
                + "2,B,A,sell,EUR,USD,200.00,220.00,1.1,2026-11-10,2026-11-13\n");
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    now = Instant.parse("2026-11-12T07:00:00Z");
    assertThat(run("value-date", "open", "2026-11-12")).isZero();
    assertThat(run("value-date", "close", "2026-11-12")).isZero();
    assertThat(words())
        .contains("1 failed failed: B/1 and C/1")
        .contains("A USD 2026-11-13 -220.00 220.00");
    assertThat(run("value-date", "close", "2026-11-12", "--json")).isZero();
    assertThat(words()).contains("\"net\" : \"-22000\", \"due\" : \"22000\"");
    assertThat(run("value-date", "report", "2026-11-12", "--json")).as(text.toString()).isZero();
    assertThat(words())
        .as("nobody has paid")
        .contains("\"state\" : \"closed\", \"settled\" : 0")
        .contains(
            "\"member\" : \"B\", \"currency\" : \"USD\", \"due\" : \"11000\", \"paid\" : \"0\"")
        .contains(
            "\"member\" : \"C\", \"currency\" : \"EUR\", \"due\" : \"10000\", \"paid\" : \"0\"")
        .contains("\"failed\" : [ \"B/1\", \"C/1\" ]")
        .doesNotContain("\"paid_in_percent\" : 100.0");
    assertThat(folder.resolve("fx/reports/2026-11-12.html"))
        .content()
        .contains("<dt>state</dt><dd>closed</dd>", "<dd>0 %</dd>")
        .contains("<td>B</td><td>USD</td><td>110.00</td><td>0.00</td><td>110.00</td>")
        .contains("Failed trades", "<td>B/1</td>");
  }

  @Test
  void aLimitOfAllShortPositionsWaitsForASecondPersonAndTheTablesWithIt() throws IOException {
    Path news = Files.createDirectories(folder.resolve("news"));
    Files.writeString(
        news.resolve("members.csv"),
        "member,name,aggregate_limit_usd\nA,Alpha,60000000\nB,Beta,50000000\nC,Gamma,0\n");
    assertThat(run("table", "import", news.toString())).isEqualTo(4);
    assertThat(text.toString())
        .startsWith("1 limits wait for a second person, and the tables with them")
        .contains("aggregate short limit of A: USD 60,000,000.00, was 50,000,000.00");
    assertThat(run("risk", "show", "A")).isZero();
    assertThat(words()).contains("aggregate_short_position_limit USD 50,000,000.00");
    ledger.approveAll();
    assertThat(run("table", "import", news.toString())).isZero();
    assertThat(text.toString()).startsWith("loaded now: members");
    assertThat(run("risk", "show", "A")).isZero();
    assertThat(words()).contains("aggregate_short_position_limit USD 60,000,000.00");
  }

  /** A page as the browser receives it. */
  private String page(String name) {
    DeskFolder place = new DeskFolder(folder.resolve("fx"));
    return ShownPage.text(
        new FxPages(
                ledger,
                () -> InMemoryLedger.unsigned(QueueCode::isOurs),
                new DeskBank(new DeskOfFolder(place, () -> now)),
                place,
                () -> now)
            .all(DeskKind.CLUB),
        name);
  }

  /** The example of three banks: its net positions and savings, and the JSON that programs use. */
  @Test
  void tradesAreCapturedNettedFundedAndSettled() throws IOException {
    Path trades =
        write(
            "trades.csv",
            HEADER
                + ("1,A,B,buy,EUR,USD,10000000,11000000,1.1" + DATES)
                + ("1,B,A,sell,EUR,USD,10000000,11000000,1.1" + DATES)
                + ("2,A,B,sell,EUR,USD,6000000,6630000,1.105" + DATES)
                + ("2,B,A,buy,EUR,USD,6000000,6630000,1.105" + DATES)
                + ("3,A,C,sell,EUR,USD,3000000,3300000,1.1" + DATES)
                + ("3,C,A,buy,EUR,USD,3000000,3300000,1.1" + DATES));
    assertThat(run("trade", "import", trades.toString())).as(text.toString()).isZero();
    assertThat(text.toString()).startsWith("trades captured: 6; of these matched: 6; refused: 0");

    assertThat(run("schedule", "show")).isZero();
    assertThat(words()).contains("EUR 19,000,000.00 4,000,000.00 78.9");
    assertThat(page("now"))
        .contains("A has to pay in 1,070,000.00 USD")
        .contains(
            "./tallystick fx member pay-in A USD 1070000.00 --reference due-2026-11-12 --folder ");
    assertThat(page("positions"))
        .contains("EUR|2026-11-12|19,000,000.00 EUR|4,000,000.00 EUR|78.9 %");
    assertThat(page("trades"))
        .contains("A/1|B|EUR/USD|2026-11-12|10,000,000.00 EUR|11,000,000.00 USD|Matched");
    assertThat(page("search?q=ALPHÁ")).contains("Banks").doesNotContain("Nothing was found");
    assertThat(page("search?q=c/3")).contains("C/3|A|");
    assertThat(page("queue")).contains("Queued payments");
    assertThat(run("schedule", "show", "--json")).isZero();
    assertThat(text.toString().replaceAll("\\s", ""))
        .startsWith(
            "{\"nets\":[{\"member\":\"A\",\"currency\":\"EUR\",\"value_date\":\"2026-11-12\","
                + "\"net\":\"100000000\",\"due\":\"0\"},"
                + "{\"member\":\"A\",\"currency\":\"USD\",\"value_date\":\"2026-11-12\","
                + "\"net\":\"-107000000\",\"due\":\"107000000\"}");

    assertThat(run("value-date", "open", "2026-11-12")).isEqualTo(1);
    assertThat(text.toString()).contains("wait for that day");
    now = Instant.parse("2026-11-12T07:00:00Z");
    assertThat(run("value-date", "open", "2026-11-12")).isZero();
    assertThat(run("value-date", "settle")).isEqualTo(1);
    assertThat(words())
        .contains("trades settled: 0; waiting: 3")
        .as("its due, not what the first of its tests lacks")
        .contains("A/1 B/1 A USD 1,070,000.00")
        .doesNotContain("All dues are paid");
    assertThat(run("value-date", "report", "--json")).as(text.toString()).isZero();
    assertThat(words())
        .contains("\"over\" : false")
        .contains("\"waits\" : [ { \"bank\" : \"B\", \"waits_for\" : \"A\", \"trades\" : 2 }")
        .contains("\"gross\" : \"1900000000\", \"to_fund\" : \"400000000\"");

    assertThat(page("banks/A"))
        .as("a test that passes now, and that the next trade would break")
        .contains("Account value|0.00 USD|3|165,000.00 USD|Holds trades");
    assertThat(page("trades/B%2F1"))
        .contains("[Waiting]", "A would fail the test \"account value\": 550,000.00 USD is missing")
        .contains("B|A|None|10,000,000.00 EUR|Not paid");
    assertThat(run("member", "pay-in", "A", "USD", "1070000.00", "--reference", "due-2026-11-12"))
        .isZero();
    assertThat(page("now")).contains("1,070,000.00 USD awaits approval").doesNotContain("pay-in A");
    ledger.approveAll();
    payIn("B", "EUR", "4000000");
    payIn("C", "USD", "3300000");
    assertThat(run("value-date", "settle", "--json")).as(text.toString()).isZero();
    assertThat(words()).contains("\"settled\" : 3");
    assertThat(page("trades/B%2F1"))
        .contains("[Settled]")
        .containsPattern("A.B.0x[0-9a-f]{32}.11,000,000.00 USD.Paid");
    assertThat(page("now"))
        .as("a due does not shrink as its trades settle")
        .contains("A|USD|1,070,000.00 USD|1,070,000.00 USD|||Paid");
    assertThat(run("trade", "cancel", "A/1")).isEqualTo(1);
    assertThat(words()).contains("SETTLED B/1");
    assertThat(run("risk", "show", "A", "--json")).isZero();
    assertThat(words())
        .contains("\"test\" : \"account_value\", \"currency\" : \"USD\", \"room\" : \"104500000\"");

    assertThat(run("member", "pay-out", "A", "EUR", "1000000.01", "--reference", "o-1"))
        .isEqualTo(1);
    assertThat(run("member", "pay-out", "A", "EUR", "1000000", "--reference", "o-1")).isZero();
    assertThat(ledger.net("ext:A:EUR")).isEqualTo(100_000_000);
    try (var files = Files.list(folder.resolve("fx/payments"))) {
      assertThat(files.toList())
          .singleElement()
          .satisfies(
              file -> assertThat(file).content().contains("Ccy=\"EUR\">1000000.00<", "Alpha Bank"));
    }
    assertThat(run("value-date", "close", "2026-11-12")).isZero();
  }

  @Test
  void aScriptCanFailWhereAnApprovalIsMissing() {
    String[] payIn = {
      "member", "pay-in", "A", "USD", "5.00", "--reference", "w", "--fail-if-waiting"
    };
    assertThat(run(payIn)).isEqualTo(4);
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(run(payIn)).as("it is done").isZero();
    assertThat(run("balance", "list", "A")).isZero();
    assertThat(words()).as("without its short limit").contains("A USD 5.00 10,000,000.00");
    assertThat(run("balance", "list", "--json")).isZero();
    assertThat(words())
        .contains("\"member\" : \"A\", \"currency\" : \"USD\", \"balance\" : \"500\"");
  }

  private void payIn(String bank, String currency, String amount) {
    assertThat(run("member", "pay-in", bank, currency, amount, "--reference", "r-" + bank))
        .isZero();
    assertThat(text.toString()).startsWith("waits for a second person");
    assertThat(ledger.approveAll()).containsExactly("created");
  }

  @Test
  void refusedAndNearlyMatchingTradesAreToldWithTheirFields() throws IOException {
    Path trades =
        write(
            "trades.csv",
            HEADER
                + ("1,A,B,buy,EUR,USD,100.00,110.00,1.1" + DATES)
                + ("7,B,A,sell,EUR,USD,100.00,110.01,1.1" + DATES)
                + ("8,B,A,sell,EUR,USD,100.00,120.00,1.1" + DATES)
                + ("9,B,A,give,EUR,USD,100.00,110.00,1.1" + DATES));
    assertThat(run("trade", "import", trades.toString())).isEqualTo(1);
    assertThat(text.toString())
        .contains("captured: 2; of these matched: 0; refused: 2")
        .contains("rate_amount_mismatch: line 4, B/8: the trade has 120.00 USD")
        .contains("value_invalid: line 5, side \"give\": buy or sell");
    assertThat(run("trade", "import", trades.toString())).isEqualTo(1);
    assertThat(text.toString()).contains("refused: 2; no trade was added");
    assertThat(run("allegation", "list", "A")).isZero();
    assertThat(text.toString())
        .contains("nearly matches: A/1 and B/7: quote_amount is 110.00 here and 110.01 there");
    assertThat(run("trade", "match", "A/1", "B/7")).isEqualTo(1);
    assertThat(run("trade", "cancel", "A/1")).isZero();
    assertThat(run("trade", "list", "--state", "alleged", "--json")).isZero();
    assertThat(words()).contains("\"trade_id\" : \"7\"").doesNotContain("\"trade_id\" : \"1\"");
    // The output can be loaded again as a file of trades.
    Path again = write("again.json", text.toString());
    assertThat(run("trade", "import", again.toString())).isZero();
    assertThat(text.toString()).startsWith("trades captured: 1;");
  }

  @Test
  void wrongUsageIsToldWithWhatWasTyped() {
    assertThat(run("member", "pay-in", "A", "USD", "1.234", "--reference", "1")).isEqualTo(2);
    assertThat(text.toString())
        .startsWith("tallystick: amount \"1.234\": at most 2 decimal places");
    assertThat(run("trade", "cancel", "17")).isEqualTo(2);
    assertThat(text.toString()).startsWith("tallystick: trade_id \"17\": a bank, a slash");
    assertThat(run("risk", "show", "X")).isEqualTo(1);
    assertThat(text.toString()).contains("member_unknown");
    assertThat(run("table", "import", folder.resolve("nowhere").toString())).isEqualTo(2);
    assertThat(run("table", "import", folder.resolve("fx/tables").toString())).isEqualTo(2);
    assertThat(text.toString()).contains("import another folder");
  }
}
