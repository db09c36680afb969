package io.tallystick.cards.settlement.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CardStatementScheduleTest {
  /** Long after the ledger's newest transfer. */
  private static final Instant NOW = Instant.parse("2027-06-02T09:00:00Z");

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);

  @Test
  void aFirstStatementIsOverdueUntilItsDayBecomesAHoliday() throws IOException {
    Files.writeString(folder.resolve("caps.csv"), "member,currency,stop_at\nA,EUR,none\n");
    load("members", "member,currencies\nA,EUR");
    load(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,from,statement_due\n"
            + "EUR-1,EUR,settlement,DEUTDEFF,123,TALYDEFF,2027-06-01,8:00");
    CardsPages pages = new CardsPages(ledger, new CardBank(), folder, () -> NOW);
    assertThat(run(0, "bank", "item", "list")).contains("alarm: the statement of 2027-06-01");
    assertThat(run(1, "bank", "reconcile")).contains("statement_missing");
    assertThat(ShownPage.text(pages.all(), "now")).contains("A statement of EUR-1 is overdue");

    load("holidays", "currency,date,open\nEUR,2027-06-01,no");

    assertThat(run(0, "bank", "item", "list")).contains("No open items");
    assertThat(ShownPage.text(pages.all(), "now")).doesNotContain("is overdue");
  }

  private void load(String table, String text) throws IOException {
    Files.writeString(folder.resolve(table + ".csv"), text);
    run(0, "table", "import", folder.toString());
    ledger.approveAll();
    run(0, "table", "import", folder.toString());
  }

  private String run(int exitCode, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ProgramContext context = new ProgramContext(out, out, options -> ledger, () -> NOW, Map.of());
    int code = CardsCommandLine.create(context).execute(arguments);
    assertThat(code).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }
}
