package io.tallystick.cards.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.authorisation.routed.log.RoutedSteps;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.FormerMembers;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The range of B is routed, and 0.8 has left all members with rebuilt messages. */
class IssuerSwitchTest {
  private static final String TASK = "B has not switched to forwarded messages";

  @TempDir Path folder;
  @TempDir Path tables;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());

  @BeforeEach
  void storeTheTables() {
    Clearer.load(ledger);
    Clearer.load(ledger, Map.of(TableName.BINS, RoutedSteps.BINS));
    FormerMembers.store(ledger, "ABC");
  }

  private String load(String file, String text) throws IOException {
    Files.writeString(tables.resolve(file), text);
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    CardsCommandLine.create(new ProgramContext(out, out, options -> ledger, clock, Map.of()))
        .execute("table", "import", tables.toString());
    return output.toString();
  }

  private String loadMembers(String messages) throws IOException {
    return load(
        "members.csv",
        "member,name,bic,currencies,messages\n"
            + TableSamples.MEMBERS.replace("\n", "," + messages + "\n"));
  }

  private String tasks() {
    return ShownPage.text(new CardsPages(ledger, new CardBank(), folder, clock).all(), "now");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "forwarded", "Forwarded"})
  void anImportOfTheMembersNamesWhomItSwitchesOnce(String messages) throws IOException {
    assertThat(tasks()).contains(TASK).doesNotContain("A has not switched");

    assertThat(loadMembers(messages)).contains("switched to forwarded messages: B\n");

    assertThat(tasks()).doesNotContain(TASK);
    assertThat(loadMembers("")).contains("as before").doesNotContain("switched");
  }

  @Test
  void theApproverSeesWhomAnImportSwitches() throws IOException {
    ledger.guardImports();

    assertThat(loadMembers("")).contains("once approved, this import switches");

    assertThat(tasks()).contains(TASK);
    assertThat(ledger.waiting().get(0).rows())
        .anyMatch(row -> row.note().contains("Warning: this switches B to forwarded messages"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rebuilt", "forward"})
  void anyOtherValueIsRefused(String messages) throws IOException {
    assertThat(loadMembers(messages)).contains("line 2, messages", "remove this column");
    assertThat(tasks()).contains(TASK);
  }

  @Test
  void anotherTableSwitchesNoIssuer() throws IOException {
    assertThat(load("links.csv", "member,certificate,role\nC,,issuer\n"))
        .contains("not switched to forwarded messages: B, C.");
    assertThat(tasks()).contains(TASK);
  }

  /** Without the mark, an acceptor of 0.8 that still runs would rebuild messages again. */
  @Test
  void theStoredTextMarksEveryMember() throws IOException {
    load("members.csv", "member,name,bic,currencies\n" + TableSamples.MEMBERS);

    Catalogue catalogue = new Catalogue(ledger);
    assertThat(catalogue.text(catalogue.inForce(TableName.MEMBERS, Long.MAX_VALUE).orElseThrow()))
        .startsWith("member,name,bic,currencies,state,arn_digits,messages\n")
        .contains("B,Bank B,BBBBATWW,EUR USD,,,forwarded\n");
  }
}
