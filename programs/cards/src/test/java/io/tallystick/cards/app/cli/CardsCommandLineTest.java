package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A window from closing to settlement, using an operator's commands. */
class CardsCommandLineTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "secret");

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final StringWriter text = new StringWriter();

  private int run(String... arguments) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(out, out, options -> ledger, () -> Instant.EPOCH, ENVIRONMENT);
    int exitCode = CardsCommandLine.create(context).execute(arguments);
    out.flush();
    return exitCode;
  }

  /** A page as the browser receives it. */
  private String page(String name) {
    return ShownPage.text(
        new CardsPages(ledger, new CardBank(), folder, () -> Instant.EPOCH).all(), name);
  }

  @Test
  void anOperatorLoadsClosesHoldsAndSettles() throws IOException {
    Files.writeString(folder.resolve("members.csv"), "Member;Name;BIC;Currencies\n" + members(';'));
    Files.writeString(folder.resolve("caps.csv"), TableSamples.CAPS_FILE);
    Files.writeString(
        folder.resolve("bins.csv"), "from,to,member,product,country\n" + TableSamples.BINS);
    Files.writeString(
        folder.resolve("interchange.csv"),
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\n"
            + "sale,EUR,,,,,,0,0,,\n");
    assertThat(run("table", "import", folder.toString())).isZero();
    assertThat(text.toString())
        .contains("members: 4 rows, loaded now")
        .contains("./tallystick policy set control --no-approvals");
    assertThat(run("table", "import", folder.toString())).isZero();
    assertThat(text.toString()).contains("members: 4 rows, as before").doesNotContain("--nobody");
    assertThat(run("table", "list")).isZero();
    assertThat(text.toString())
        .containsPattern("members +4 +2026-12-21T[0-9:]+Z +anna +[0-9a-f]{64}")
        .containsPattern("interchange +1 ");
    assertThat(run("table", "show", "interchange")).isZero();
    assertThat(text)
        .hasToString(
            "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\n"
                + "sale,EUR,,,,,,0,0,0,\n");
    assertThat(run("table", "show", "holds")).isEqualTo(1);
    assertThat(run("table", "show", "fees")).isEqualTo(2);
    assertThat(text.toString()).contains("members, bins, interchange");

    Path file = folder.resolve("a.tcf");
    Files.write(file, Samples.file("A", 1, List.of(Samples.sale(1, "75000"))));
    String out = folder.resolve("out").toString();
    String keys = folder.resolve("keys.p12").toString();
    String noFolder = folder.resolve("members.csv").toString();
    assertThat(run("file", "import", file.toString(), "--out", noFolder, "--card-keys", keys))
        .isEqualTo(10);
    assertThat(text.toString()).contains("files_not_written").contains("nothing counts twice");
    assertThat(run("file", "import", file.toString(), "--out", out, "--card-keys", keys)).isZero();
    assertThat(text.toString()).contains("file A/1: 1 accepted, 0 rejected");
    assertThat(file).doesNotExist();
    assertThat(run("file", "list")).isZero();
    assertThat(text.toString()).containsPattern("A/1 .* finished +1 +1 +0 +750.00 EUR\n");
    Files.write(file, Samples.file("A", 2, List.of(Samples.sale(2, "1").set(Field.MCC, "x"))));
    assertThat(run("file", "import", file.toString(), "--out", out, "--card-keys", keys))
        .isEqualTo(1);
    assertThat(text.toString())
        .contains("file A/2: 0 accepted, 1 rejected\n  1 mcc_malformed\nresult in ");
    assertThat(run("file", "list", "--member", "a", "--json")).isZero();
    assertThat(text.toString().replaceAll("\\s", ""))
        .contains("\"accepted\":1,\"rejected\":0,\"cleared\":[{\"currency\":\"EUR\",\"records\":1,")
        .contains("\"debits\":\"75000\",\"credits\":\"0\"}");
    assertThat(run("file", "abandon", "A/1")).isZero();
    assertThat(text.toString()).contains("no later file waits for it");
    assertThat(run("file", "abandon", "A/3")).isEqualTo(1);
    assertThat(run("position", "list")).isZero();
    assertThat(text.toString()).containsPattern("EUR +B +-750.00 +0.00 +0.00");

    assertThat(run("window", "close", "--json")).isZero();
    assertThat(text.toString().replaceAll("\\s", ""))
        .startsWith(
            "{\"window\":1,\"currencies\":[{\"currency\":\"EUR\",\"state\":\"NETTED\",\"nets\":["
                + "{\"member\":\"A\",\"net\":\"75000\"},{\"member\":\"B\",\"net\":\"-75000\"}]}");

    assertThat(run("window", "settle", "1", "--currency", "eur")).isEqualTo(1);
    assertThat(text.toString())
        .contains("window 1 EUR HELD: held by anna")
        .contains("B is short by 750.00: owes 750.00, has 0.00 and 0.00 of collateral");
    assertThat(page("now"))
        .contains("B is short by 750.00 EUR")
        .contains("./tallystick cards member pay-in B EUR 750.00 --reference window-1");
    assertThat(page("windows")).containsPattern("Window 1.EUR.*750.00 EUR.Held");
    assertThat(page("files")).contains("A/1|A|");
    assertThat(page("members")).contains("B|-750.00 EUR|");
    assertThat(run("member", "pay-in", "B", "EUR", "700", "--reference", "window-1")).isZero();
    assertThat(text.toString()).startsWith("waits for a second person");
    assertThat(page("now"))
        .as("only the rest is offered, under a new reference")
        .contains(
            "A pay-in of 700.00 EUR awaits approval", "pay-in B EUR 50.00 --reference window-1-2");
    assertThat(run("member", "pay-in", "B", "EUR", "50", "--reference", "4711")).isZero();
    assertThat(page("now"))
        .contains("750.00 EUR awaits approval")
        .doesNotContain("cards member pay-in");
    ledger.approveAll();
    assertThat(page("now")).contains("./tallystick cards window settle 1 --currency EUR");
    assertThat(run("window", "settle", "1", "--currency", "EUR")).isZero();
    assertThat(text.toString()).startsWith("window 1 EUR SETTLED: settled by anna");
    assertThat(run("member", "pay-in", "X", "EUR", "750", "--reference", "4712")).isEqualTo(1);
    assertThat(text.toString()).contains("X is not a member that clears EUR: see members.csv");
    assertThat(run("position", "correct", "A", "EUR", "1", "--credit", "a", "--reference", "1"))
        .isEqualTo(2);
    assertThat(run("window", "close")).isZero();
    assertThat(run("window", "list")).isZero();
    assertThat(text.toString())
        .containsPattern("(?s)2 +EUR +NETTED +gross 0.00.*1 +EUR +SETTLED +settled by anna");
    assertThat(run("window", "list", "--limit", "1", "--json")).isZero();
    assertThat(text.toString()).contains("\"window\" : 2").doesNotContain("\"window\" : 1");
    assertThat(run("member", "pay-out", "A", "EUR", "750.01", "--reference", "1")).isEqualTo(1);
    assertThat(run("member", "pay-out", "A", "EUR", "750", "--reference", "1")).isZero();
    assertThat(run("member", "pay-out", "A", "EUR", "750", "--reference", "1")).isZero();
    assertThat(text.toString()).startsWith("was done before");
    assertThat(ledger.net("ext:A:EUR")).isEqualTo(75_000);
  }

  private static String members(char separator) {
    return TableSamples.MEMBERS.replace(',', separator);
  }

  @Test
  void aDecisionIsTakenInTheCurrenciesThatNeedIt() {
    Clearer.load(ledger);
    for (String set : List.of("col:B:EUR", "set:B:USD")) {
      move("ext" + set.substring(3), set, 100);
    }
    move("pos:B:EUR", "pos:A:EUR", 250);
    move("pos:B:USD", "pos:A:USD", 100);
    assertThat(run("window", "close")).isZero();
    assertThat(run("window", "draw", "1", "--member", "b")).isEqualTo(1);
    assertThat(text.toString()).contains("window_not_held");
    assertThat(run("window", "settle", "1")).isEqualTo(1);
    assertThat(text.toString()).contains("EUR HELD").contains("USD SETTLED");
    assertThat(run("window", "draw", "1", "--member", "b")).isZero();
    assertThat(text.toString().lines())
        .singleElement()
        .asString()
        .startsWith("window 1 EUR waits for a second person");
    ledger.approveAll();
    assertThat(run("window", "settle", "1")).isEqualTo(1);
    assertThat(text.toString())
        .contains("B is short by 1.50: owes 2.50, has 1.00 and 0.00 of collateral");
    assertThat(run("window", "carry", "1")).isZero();
    assertThat(text.toString()).doesNotContain("USD");
  }

  @Test
  void aHeldWindowNamesWhoIsShortNow() {
    Clearer.load(ledger);
    move("pos:A:EUR", "pos:C:EUR", 300);
    move("pos:B:EUR", "pos:C:EUR", 250);
    assertThat(run("window", "close")).isZero();
    assertThat(run("window", "settle", "1", "--currency", "EUR")).isEqualTo(1);
    assertThat(text.toString()).contains("held by anna: A owes 3.00 and has 0.00, B owes 2.50");
    move("ext:A:EUR", "set:A:EUR", 300);
    assertThat(run("window", "settle", "1", "--currency", "EUR")).isEqualTo(1);
    assertThat(text.toString())
        .contains("EUR HELD (as before): held by anna\n  B is short by 2.50: ")
        .doesNotContain("A owes");
    assertThat(run("window", "show", "1")).isZero();
    assertThat(text.toString()).contains("EUR HELD: held by anna\n").doesNotContain("A owes");
  }

  private void move(String debit, String credit, long amount) {
    Movement movement = new Movement(debit, credit, amount, credit.substring(6));
    Posting posting = Posting.of(new Ids().of(debit + credit), Code.CORRECTION, movement);
    assertThat(ledger.submit(List.of(posting)).join().get(0).isSettled()).isTrue();
  }

  @Test
  void whatIsNotReadOfTablesIsTold() throws IOException {
    Path members = folder.resolve("members.csv");
    Files.writeString(members, "member,currencies\nA,EUR\n");
    Files.writeString(folder.resolve("caps.csv"), "member,currency,cap,stop_at\nA,EUR,5,None\n");
    Files.writeString(folder.resolve("contacts.csv"), "name\n");
    assertThat(run("table", "import", folder.toString())).isZero();
    assertThat(text.toString())
        .contains("caps.csv: ignored columns: cap")
        .contains("ignored, since there is no table of this name: contacts.csv");
    Files.writeString(members, "name,currencies\nA,EUR\n");
    assertThat(run("table", "import", folder.toString())).isEqualTo(1);
    assertThat(text.toString())
        .contains("members.csv: header in line 1")
        .contains("'member' is missing");
  }

  @Test
  void wrongUsageIsTold() {
    assertThat(run("table", "import", folder.toString())).isEqualTo(2);
    assertThat(text.toString()).contains("contains none of members.csv");
    assertThat(run("table", "import", folder.resolve("members.csv").toString())).isEqualTo(2);
    assertThat(text.toString()).contains("is not a folder");
    assertThat(run("member", "pay-in", "B", "EUR", "1.234", "--reference", "1")).isEqualTo(2);
    assertThat(run("member", "pay-in", "B", "EUR", "1e3", "--reference", "1")).isEqualTo(2);
    assertThat(run("file", "import", folder.toString())).isEqualTo(2);
    assertThat(text.toString()).contains("is not a file");
    assertThat(run("window", "show", "1")).isEqualTo(1);
    assertThat(text.toString()).contains("window 1 was not closed yet");
  }

  @Test
  void wrongUsageIsReportedInTwoLines() {
    assertThat(run("demo", "--baseline", "no-such.json")).isEqualTo(2);
    assertThat(text.toString().lines())
        .containsExactly(
            "tallystick: --baseline no-such.json: there is no such file",
            "See: ./tallystick cards demo --help");
  }

  @Test
  void aFailureOfTheLedgerIsOneLine() throws IOException {
    Files.writeString(folder.resolve("members.csv"), "member,name,bic,currencies\nA,,,EUR\n");
    Files.writeString(folder.resolve("caps.csv"), "member,currency,stop_at\nA,EUR,none\n");
    ledger.failWith(
        TallystickException.of(ErrorKind.UNAVAILABLE, "unreachable", "No server answers."));
    assertThat(run("table", "import", folder.toString())).isEqualTo(3);
    assertThat(text.toString().lines())
        .singleElement()
        .asString()
        .startsWith("cards: unreachable: No");
  }
}
