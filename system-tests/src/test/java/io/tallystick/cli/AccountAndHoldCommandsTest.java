package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists of accounts, holds, and names that are also verbs, on one real node. */
@Tag("ci")
final class AccountAndHoldCommandsTest {
  @TempDir static Path folder;
  private static TestNode node;

  @BeforeAll
  static void start() {
    node = TestNode.in(folder.resolve("node")).embed();
    run("ledger create EUR").ok();
    for (String name : List.of("customer:1", "customer:2", "shop")) {
      run("account create " + name + " --ledger EUR --code 100").ok();
    }
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Ran run(String line) {
    return node.client(line.split(" "));
  }

  private static void hold(String id, String payer) {
    run("hold create --id "
            + id
            + " --debit "
            + payer
            + " --credit shop --amount 40 --ledger EUR --code 1")
        .ok();
  }

  @Test
  void accountsAreListedAlsoIfOneIsNamedList() {
    assertThat(run("account list --name-prefix customer:").ok().out())
        .contains("customer:1", "customer:2")
        .doesNotContain("shop");
    JsonNode first = run("account --limit 1 list --json").ok().json();
    assertThat(first.path("accounts")).hasSize(1);
    assertThat(first.path("more").asBoolean()).isTrue();

    run("account create list --ledger EUR --code 7").ok();

    assertThat(run("account --json list").ok().json().has("accounts")).isTrue();
    assertThat(run("account show list --json").ok().json().path("id").asText()).isEqualTo("list");
    assertThat(TestNode.command("account", "list", "--url", node.url().toString(), "--").ok().out())
        .contains("customer:1", "list");
  }

  @Test
  void aHoldIsListedUntilItIsPosted() {
    hold("h-1", "customer:1");
    assertThat(run("hold list --account customer:1").ok().out())
        .containsPattern("h-1 +customer:1 +shop +40.00 +EUR +never +hold");

    run("hold post h-1 --amount 38.20 --id p-1").ok();

    assertThat(run("hold post h-1 --amount 38.20 --id p-1").ok().out()).startsWith("exists");
    assertThat(run("hold post h-1").exits(1).err()).contains("already_posted");
    assertThat(run("account show customer:1 --json").json().path("debits_posted").asText())
        .isEqualTo("3820");
    assertThat(run("hold list --account customer:1").out()).isEqualTo("No hold is open.\n");
    assertThat(run("hold show h-1").ok().out()).containsPattern("pending state +posted");
    assertThat(run("hold show p-1").exits(1).err()).contains("is not a hold");
  }

  @Test
  void endingAHoldThatIsNotBookedYetKeepsTheId() {
    for (String line :
        List.of("hold show w-1", "hold post w-1 --id e-1", "hold void w-1 --id e-1")) {
      assertThat(run(line).exits(1).err()).contains("./tallystick approval list");
    }
    hold("w-1", "customer:2");
    assertThat(run("hold void w-1 --id e-1").ok().out()).startsWith("created");
  }

  @Test
  void aBlockIsPrintedWithAllItsFields() {
    run("account create mule --ledger EUR --code 7").ok();
    assertThat(run("account block mule --reason order --json").ok().json().fieldNames())
        .toIterable()
        .containsExactly("account", "blocked", "hold", "remarks", "escrows");
    run("account unblock mule").ok();
    JsonNode open = run("account unblock mule --json").ok().json();
    assertThat(open.fieldNames())
        .toIterable()
        .containsExactly("account", "blocked", "hold", "remarks");
    assertThat(open.path("hold").isNull()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "v-1, hold void v-1",
    "v-2, transfer submit --flags void_pending_transfer --pending-id v-2"
  })
  void aVoidNeedsNoLedger(String id, String line) {
    hold(id, "customer:2");

    assertThat(run(line).ok().out()).contains("voided");
    assertThat(run("account show customer:2 --json").json().path("debits_pending").asText())
        .isEqualTo("0");
  }
}
