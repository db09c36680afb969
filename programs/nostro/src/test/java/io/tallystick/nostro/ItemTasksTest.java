package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.PageClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The buttons of open items on the page of their account, the usual one first. */
final class ItemTasksTest {
  @TempDir Path folder;
  private TestBank bank;

  @BeforeEach
  void open() {
    bank = new TestBank(folder);
  }

  private List<String> buttons() {
    NostroAccounts accounts =
        new NostroAccounts(
            bank.money, bank.tables, currency -> 2, PayOutFolders.ofBank(folder.resolve("bank")));
    JsonNode page =
        new TreasuryPages(accounts, new PageClock(bank.now(), ZoneOffset.UTC), "members")
            .one("EUR1")
            .toJson(Address.parse("treasury/EUR1"), List.of());
    List<String> tasks = new ArrayList<>();
    page.path("tasks")
        .forEach(task -> tasks.add(String.join(", ", task.findValuesAsText("button"))));
    return tasks;
  }

  @Test
  void onlyACreditCanBeReturnedAndAWaitingDecisionIsNotOfferedAgain() throws IOException {
    bank.load(statement("0", 100, 147, "0 C50 -", "0 D3 -"));
    assertThat(buttons()).containsExactly("Assign, Match, Return to payer", "Assign, Match");
    assertThat(bank.item(-3_00).commands()).isEqualTo("assign or match");

    bank.decisions().assign(bank.item(50_00).name(), "NORTH");

    assertThat(buttons()).containsExactly("Assign, Match", "");
  }

  @Test
  void aPossibleDuplicateOfAManualPayInIsUsuallyMatched() throws IOException {
    bank.money.type("NORTH", 50_00, "EUR", "in-1");
    bank.load(statement("0", 100, 150, "0 C50 NORTH B1"));
    assertThat(buttons())
        .containsExactly("Match, Credit a further payment, Assign, Return to payer");
  }

  @Test
  void aNoticeThatItsStatementLacksIsMatchedOrDismissed() throws IOException {
    bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    bank.load(statement("0", 100, 100));
    assertThat(buttons()).containsExactly("Match, Dismiss");
  }
}
