package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With import approval on, one person changes no table, and imports no member's file. */
class CardImportApprovalTest {
  @TempDir Path folder;
  @TempDir Path tables;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private String text;

  @BeforeEach
  void enableAndLoad() throws IOException {
    assertThat(run("import-approval enable")).isZero();
    Files.writeString(
        tables.resolve("members.csv"), "member,name,bic,currencies\n" + TableSamples.MEMBERS);
    Files.writeString(
        tables.resolve("bins.csv"), "from,to,member,product,country\n" + TableSamples.BINS);
    Files.writeString(tables.resolve("caps.csv"), TableSamples.CAPS_FILE);
    requested(fee(0));
    approve(fee(0));
  }

  private int run(String line) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context =
        new ProgramContext(
            out,
            out,
            any -> ledger,
            () -> Instant.EPOCH,
            Map.of("TALLYSTICK_CARDS_PASSWORD", "secret"));
    int exitCode = CardsCommandLine.create(context).execute(line.split(" "));
    text = written.toString();
    return exitCode;
  }

  /** Runs a command that has to wait. Returns what the approver reads. */
  private String requested(String line) {
    assertThat(run(line + " --fail-if-waiting")).as(line + ": " + text).isEqualTo(4);
    return ledger.awaitingApproval().stream().map(WaitingRow::note).collect(Collectors.joining());
  }

  private void approve(String line) {
    assertThat(ledger.approveAll()).containsExactly("created");
    assertThat(run(line + " --fail-if-waiting")).as(line + ": " + text).isZero();
  }

  private String fee(int fixed) throws IOException {
    Files.writeString(
        tables.resolve("interchange.csv"), "currency,ppm,fixed\nEUR,0," + fixed + '\n');
    return "table import " + tables;
  }

  private String sale(String amount) throws IOException {
    Path file =
        Files.write(
            folder.resolve("a.tcf"), Samples.file("A", 1, List.of(Samples.sale(1, amount))));
    return "file import " + file + " --out " + folder.resolve("out") + keys();
  }

  private String keys() {
    return " --card-keys " + folder.resolve("keys.p12");
  }

  @Test
  void anApprovalOfATableCountsOnce() throws IOException {
    for (int fixed : List.of(77, 88, 77, 88)) {
      assertThat(requested(fee(fixed)))
          .contains("interchange (change ", "to " + fixed + " (0." + fixed + " EUR)")
          .doesNotContain("Table members");
      approve(fee(fixed));
      assertThat(text).contains("interchange: 1 row, loaded now");
    }
  }

  @Test
  void ofTwoApprovedRivalsOnlyTheFirstApplies() throws IOException {
    requested(fee(77));
    requested(fee(88));
    ledger.approveAll();
    run(fee(88));
    assertThat(requested(fee(77))).contains("fixed from 88 (0.88 EUR) to 77 (0.77 EUR)");
    approve(fee(77));
  }

  @Test
  void onlyTheApprovedFileClearsAndOnlyApprovedFeesApply() throws IOException {
    assertThat(requested(sale("1000"))).contains("A/1", "Debits of 10.00 EUR");
    assertThat(folder.resolve("a.tcf")).exists();
    ledger.approveAll();
    requested(sale("9000"));
    requested(fee(5_000_000));
    assertThat(ledger.net("pos:A:EUR")).isZero();
    assertThat(run(sale("1000"))).as(text).isZero();
    assertThat(ledger.net("pos:A:EUR")).isEqualTo(10_00);
  }

  @Test
  void aFileOfCardsWaitsEvenWithoutFunding() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("cards.csv"),
            "card,currency,expiry,amount,reference\n" + Samples.CARD + ",EUR,3001,0,\n");
    String line = "card import " + file + keys();
    assertThat(requested(line)).contains("expiry 2030-01").doesNotContain(Samples.CARD);
    approve(line);
    assertThat(text).contains("new cards: 1");
  }

  @Test
  void turningItOffWaits() throws IOException {
    assertThat(requested("import-approval disable")).contains("One person can then change tables");
    run("import-approval show");
    assertThat(text).startsWith("import approval is on");
    approve("import-approval disable");
    assertThat(run(fee(77) + " --fail-if-waiting")).isZero();
  }
}
