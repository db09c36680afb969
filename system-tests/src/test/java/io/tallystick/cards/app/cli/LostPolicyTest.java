package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real node loses the policy of {@code control}; what needs an approval then waits. */
@Tag("programs")
class LostPolicyTest {
  @TempDir Path folder;
  private String text;

  @ParameterizedTest(name = "control was debited: {0}")
  @ValueSource(booleans = {true, false})
  void aChangeOfTablesIsRefusedUntilThePolicyIsSetAgain(boolean wasDebited) throws Exception {
    Path data = folder.resolve("ledger");
    Path tables = Files.createDirectory(folder.resolve("tables"));
    Files.writeString(tables.resolve("members.csv"), "member,currencies\nA,EUR\n");
    Files.writeString(tables.resolve("caps.csv"), "member,currency,stop_at\nA,EUR,none\n");
    try (TestNode node = TestNode.in(data).embed()) {
      assertThat(load(node, tables, "111")).as("before the first policy: %s", text).isZero();
      ControlPolicy.askNobody(node.ledger());
      if (wasDebited) {
        assertThat(run(node, "member", "pay-in", "A", "EUR", "1", "--reference", "in-1"))
            .as(text)
            .isZero();
      }
    }
    Files.move(data.resolve("policies"), folder.resolve("lost"));

    try (TestNode node = TestNode.in(data).embed()) {
      assertThat(load(node, tables, "333")).as(text).isEqualTo(1);
      assertThat(text).contains("policy of control is lost");
      assertThat(nostros(node)).doesNotContain(",333,");

      ControlPolicy.askNobody(node.ledger());

      assertThat(load(node, tables, "333")).as(text).isZero();
      assertThat(nostros(node)).contains(",333,");
    }
  }

  private static String nostros(TestNode node) {
    Catalogue catalogue = new Catalogue(new RemoteLedger(node.ledger(), Code::isOurs));
    return catalogue.text(catalogue.inForce(TableName.NOSTROS, Long.MAX_VALUE).orElseThrow());
  }

  private int load(TestNode node, Path tables, String account) throws IOException {
    Files.writeString(
        tables.resolve("nostros.csv"),
        "nostro,currency,use,bic,account,own_bic,from,opening_balance\n"
            + "EUR-%1$s,EUR,settlement,MOCKDEFF,%1$s,TALYDEFF,2026-01-05,0\n".formatted(account));
    return run(node, "table", "import", tables.toString());
  }

  private int run(TestNode node, String... words) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    ProgramContext context =
        new ProgramContext(out, out, CardsMain::connect, Clock.systemUTC(), Map.of());
    String[] arguments =
        Stream.concat(Stream.of(words), Stream.of("--url", node.url().toString()))
            .toArray(String[]::new);
    int exitCode = CardsCommandLine.create(context).execute(arguments);
    text = written.toString();
    return exitCode;
  }
}
