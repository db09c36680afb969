package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.system.Browser;
import io.tallystick.system.TestClock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The node's console finds the trades and card payments of a participant, whose ids are in its
 * scope. The console has its own copy of the programs' keys and notes, which this test compares.
 */
@Tag("programs")
class SignedSearchTest {
  private static final Path PICTURES = Path.of("target", "console");

  /** A recent weekday, since the page compares a dispute's deadline with the browser's clock. */
  private final LocalDate today =
      LocalDate.now(ZoneOffset.UTC).with(TemporalAdjusters.previous(DayOfWeek.WEDNESDAY));

  private final Instant now = today.atTime(9, 0).toInstant(ZoneOffset.UTC);
  private final String arn = Arn.of("541333", today, 1);

  @TempDir Path folder;

  @Test
  void theOperatorFindsATradeAndASaleOfAParticipant() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the console is not tested in a browser");
    try (SignedDesk node = SignedDesk.start(folder, TestClock.from(now));
        Browser browser = Browser.start(folder.resolve("profile"))) {
      try (LedgerClient operator = node.client(node.operator)) {
        operator.createLedger("EUR");
        operator.createLedger("HKD");
      }
      try (Network network = Network.of(node, folder, "scheme")) {
        network.load();
        captureTrades(network);
        clearAndDisputeASale(node, network);
      }
      Path key = folder.resolve("operator.pem");
      KeyFile.write(key, node.operator);
      browser.resize(1_100, 800, false);
      browser.open(node.url() + "/console/");
      browser.await("This ledger requires signed requests");
      browser.type(".keyfile", key.toString());
      browser.await("Newest transfers");

      assertThat(find(browser, "b/10", "Waits for a matching trade of A"))
          .contains("Unmatched", "B sells 5,000.00 SGD to A for 30,500.00 HKD", "Not paid yet");
      browser.screenshot(PICTURES.resolve("trade.png"));
      browser.click(".life a");
      browser.await("It is not a payment");
      assertThat(browser.text()).contains("Open B/10").doesNotContain("OPS", "Settled", "{");
      assertThat(find(browser, "A/17", "Matched with B/9")).contains("610,000.00 HKD");
      assertThat(find(browser, arn, "chargeback by B"))
          .contains("500.00 EUR", "Disputed", "Café Müller", "1.00 EUR", "Window\n1", "file A/1")
          .doesNotContain("P|");
      browser.screenshot(PICTURES.resolve("sale.png"));
      find(browser, Arn.of("541333", today, 2), "No payment that you may see was cleared");
      assertThat(find(browser, "SCHEME", "Members")).contains("@scheme/");
    }
  }

  private static String find(Browser browser, String text, String shown) {
    browser.type("#search input", text + "\n");
    browser.await(shown);
    return browser.text();
  }

  private void captureTrades(Network network) throws IOException {
    String dates = "," + today + "," + today.plusWeeks(1);
    Path trades =
        network.write(
            "trades.csv",
            "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,"
                + "trade_date,value_date",
            "17,A,B,buy,SGD,HKD,100000.00,610000.00,6.1" + dates,
            "9,B,A,sell,SGD,HKD,100000.00,610000.00,6.1" + dates,
            "10,B,A,sell,SGD,HKD,5000.00,30500.00,6.1" + dates);
    network.runTwice("fx trade import " + trades);
  }

  private void clearAndDisputeASale(SignedDesk node, Network network) throws IOException {
    network.write(
        "cards/bins.csv",
        "from,to,member,product,country",
        "541333,541333,A,,AT",
        "411111,411111,B,,DE");
    network.write(
        "cards/interchange.csv",
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max",
        "sale,,,,,,,2000,,,");
    Path reasons =
        network.write(
            "cards/reasons.csv",
            "reason,stage,days,fee,currency",
            "fraud,chargeback,120,0,EUR",
            "fraud,representment,45,0,EUR");
    network.runTwice("cards table import " + reasons.getParent());
    Path file = folder.resolve("file.tcf");
    try (FileWriter writer =
        new FileWriter(Files.newOutputStream(file), new FileHeader("A", 1, now))) {
      writer.add(sale());
    }
    submit(node, network, file);
    try (FileWriter writer =
        new FileWriter(Files.newOutputStream(file), new FileHeader("B", 1, now))) {
      writer.add(
          DisputeRecord.parse("D|" + arn + "|C-1|chargeback|50000|EUR|fraud||", 2).orElseThrow());
    }
    submit(node, network, file);
  }

  private RecordDraft sale() {
    return new RecordDraft()
        .set(Field.ARN, arn)
        .set(Field.KIND, "sale")
        .set(Field.CARD, "4111111111111111")
        .set(Field.AMOUNT, "50000")
        .set(Field.CURRENCY, "EUR")
        .set(Field.DATE, today.toString())
        .set(Field.MCC, "5812")
        .set(Field.MERCHANT, "M-1")
        .set(Field.TERMINAL, "T-1")
        .set(Field.NAME, "Café Müller")
        .set(Field.CITY, "Wien")
        .set(Field.COUNTRY, "AT")
        .set(Field.ENTRY, "chip");
  }

  private void submit(SignedDesk node, Network network, Path file) {
    List<String> words = new ArrayList<>(List.of("file", "import", file.toString(), "--keep-file"));
    words.addAll(List.of("--out", folder.resolve("out").toString()));
    words.addAll(List.of("--card-keys", folder.resolve("keys.p12").toString()));
    words.addAll(List.of("--url", node.url().toString()));
    words.addAll(List.of("--key", folder.resolve("scheme/anna.pem").toString()));
    String[] all = words.toArray(String[]::new);
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    Map<String, String> environment = Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "secret");
    ProgramContext context =
        new ProgramContext(out, out, at -> at.ledger(1, Code::isOurs), node.clock, environment);
    assertThat(CardsCommandLine.create(context).execute(all)).as(written::toString).isEqualTo(4);
    network.approve();
    assertThat(CardsCommandLine.create(context).execute(all)).as(written::toString).isZero();
  }
}
