package io.tallystick.e2e.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Pages;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import io.tallystick.toolkit.Toolkit;
import io.tallystick.toolkit.bulk.ExportOptions;
import io.tallystick.toolkit.format.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** An export from one real node produces the same balances on another one. */
@Tag("ci")
class ExportImportTest {
  private static final String ROW =
      """
      {"id":"%s","debit_account_id":"%s","credit_account_id":"%s","amount":"%d","ledger":"EUR","code":1,"flags":[%s]}""";
  private static final String ACCOUNT = "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}";
  private static final List<String> ACCOUNTS = List.of("leaver", "shop", "shut", "vault");

  @TempDir Path folder;

  private static void settle(TestNode node, String row) throws Exception {
    assertThat(node.post("/v1/transfers", row).body()).contains("\"result\":\"created\"");
  }

  private static void accounts(TestNode node) throws Exception {
    node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
    String accounts =
        """
        [{"id":"leaver","ledger":"EUR","code":1},
         {"id":"shop","ledger":"EUR","code":1},
         {"id":"shut","ledger":"EUR","code":1,"flags":["closed"]},
         {"id":"vault","ledger":"EUR","code":1,"flags":["guarded"]}]""";
    assertThat(node.post("/v1/accounts", accounts).body()).doesNotContain("not_");
    String policy = "{\"version\":0,\"transfer_max\":80}";
    assertThat(node.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);
  }

  private String[] files(String command, String... more) {
    String[] all = new String[more.length + 5];
    all[0] = command;
    all[1] = "--accounts-file";
    all[2] = folder.resolve("accounts.csv").toString();
    all[3] = "--transfers-file";
    all[4] = folder.resolve("transfers.csv").toString();
    System.arraycopy(more, 0, all, 5, more.length);
    return all;
  }

  private static JsonNode account(TestNode node, String name) throws Exception {
    return Json.mapper().readTree(node.get("/v1/accounts/" + name).body());
  }

  @Test
  void anImportGivesTheSameBalancesWhereAccountsWereClosedOrGuarded() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed();
        TestNode other = TestNode.in(folder.resolve("two")).embed()) {
      accounts(node);
      settle(node, ROW.formatted("t:1", "leaver", "shop", 50, ""));
      settle(node, ROW.formatted("t:2", "vault", "shop", 7, ""));
      settle(node, ROW.formatted("t:3", "leaver", "shop", 0, "\"pending\",\"closing_debit\""));
      Ran exported = node.client(files("export"));
      assertThat(exported.exitCode()).as(exported.err()).isZero();
      assertThat(exported.out()).contains("guarded accounts: 1", "--unguarded");
      Ran imported =
          other.client(
              files("import", "--unguarded", "--rejects", folder.resolve("no.csv").toString()));
      assertThat(imported.exitCode()).as(imported.err()).isZero();
      for (String name : ACCOUNTS) {
        JsonNode before = account(node, name);
        JsonNode after = account(other, name);
        for (String field : List.of("debits_posted", "credits_posted", "debits_pending")) {
          assertThat(after.path(field)).as(name + " " + field).isEqualTo(before.path(field));
        }
        assertThat(after.path("flags").toString().contains("closed"))
            .as(name)
            .isEqualTo(name.equals("leaver") || name.equals("shut"));
      }
      assertThat(account(other, "vault").path("flags")).isEmpty();
    }
  }

  @Test
  void whatSettlesDuringAnExportIsInNeitherFile() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      accounts(node);
      StringJoiner filling = new StringJoiner(",", "[", "]");
      for (int i = 0; i < Pages.PAGE_ROWS; i++) {
        filling.add(ACCOUNT.formatted("a-" + i));
      }
      node.post("/v1/accounts", filling.add(ACCOUNT.formatted("last")).toString());
      settle(node, ROW.formatted("t:1", "shop", "last", 50, ""));
      Path accounts = folder.resolve("accounts.csv");
      Path transfers = folder.resolve("transfers.csv");
      Progress paying =
          atFirstRow(
              () -> {
                settle(node, ROW.formatted("t:2", "shop", "last", 7, ""));
                settle(node, ROW.formatted("t:3", "shop", "last", 9, "\"pending\""));
                node.post("/v1/accounts", "[" + ACCOUNT.formatted("late") + "]");
              });

      try (LedgerClient client = LedgerClient.connect(ClientOptions.of(node.url()))) {
        Toolkit.on(client).reportingTo(paying).exportFiles(ExportOptions.of(accounts, transfers));
      }

      assertThat(account(node, "last").path("credits_posted").asText()).isEqualTo("57");
      assertThat(account(node, "late").path("code").asInt()).isEqualTo(1);
      assertThat(transfers).content().hasLineCount(2);
      assertThat(accounts)
          .content()
          .contains("\nshop,EUR,1,,0.00,0.50,0.00,0.00,", "\nlast,EUR,1,,0.00,0.00,0.00,0.50,")
          .doesNotContain("\nlate,");
    }
  }

  private static Progress atFirstRow(Executable action) {
    AtomicBoolean hasRun = new AtomicBoolean();
    return new Progress() {
      @Override
      public void update(Supplier<String> text) {
        if (!hasRun.getAndSet(true)) {
          assertDoesNotThrow(action);
        }
      }

      @Override
      public void finish(String text) {}

      @Override
      public void note(String text) {}
    };
  }

  private Ran importChains(TestNode node, String lastAmount) throws Exception {
    Path csv = folder.resolve("chains.csv");
    Files.writeString(
        csv,
        """
        id,debit_account,credit_account,amount,currency,code,flags
        c:1,leaver,shop,0.01,EUR,1,linked
        c:2,shop,leaver,0.02,EUR,1,
        c:3,leaver,shop,0.03,EUR,1,
        c:4,leaver,shop,0.04,EUR,1,linked
        c:5,shop,leaver,0.05,EUR,1,linked
        c:6,shop,leaver,%s,EUR,1,
        """
            .formatted(lastAmount));
    String rejects = folder.resolve("rejects.csv").toString();
    return node.client("import", "--transfers-file", csv.toString(), "--rejects", rejects);
  }

  @Test
  void aChainThatIsImportedAgainIsThereAndNotRejected() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      accounts(node);
      assertThat(importChains(node, "0.06").out()).containsPattern("transfers +6 +6 +0 +0");
      Ran again = importChains(node, "0.06");
      assertThat(again.out()).containsPattern("transfers +6 +0 +6 +0");
      assertThat(again.exitCode()).isZero();
      assertThat(folder.resolve("rejects.csv")).doesNotExist();
      assertThat(importChains(node, "0.07").out()).containsPattern("transfers +6 +0 +5 +1");
      assertThat(Files.readAllLines(folder.resolve("rejects.csv")).get(1))
          .startsWith("chains.csv,7,amount,exists_with_different_amount");
      assertThat(account(node, "shop").path("credits_posted").asInt()).isEqualTo(8);
    }
  }

  @Test
  void accountsOfAChainAreThereToo() throws Exception {
    Path csv = folder.resolve("accounts.csv");
    Files.writeString(
        csv, "account,currency,code,flags\nx,EUR,1,linked\ny,EUR,1,linked\nz,EUR,1,\n");
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      String[] command = {"import", "--accounts-file", csv.toString()};
      assertThat(node.client(command).out()).containsPattern("accounts +3 +3 +0 +0");
      assertThat(node.client(command).out()).containsPattern("accounts +3 +0 +3 +0");
    }
  }

  @Test
  void aLedgerIsKnownWhateverItsNumberAndWhenItWasDeclared() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      Ledgers before = Ledgers.read(new ApiClient(node.url()));
      Ran created = node.client("ledger", "create", "POINTS", "--id", "3000000000", "--scale", "1");
      assertThat(created.out()).contains("number 3000000000");
      JsonNode row = Json.mapper().readTree("{\"ledger\":\"POINTS\"}");
      assertThat(before.ofAnswer(row).amount("125")).isEqualTo("12.5");
      Files.writeString(
          folder.resolve("accounts.csv"), "account,currency,code\na,POINTS,1\nb,POINTS,1\n");
      Files.writeString(
          folder.resolve("transfers.csv"),
          "id,debit_account,credit_account,amount,currency,code\np:1,a,b,1.5,3000000000,1\n");
      assertThat(node.client(files("import")).exitCode()).isZero();
      Ran paid =
          node.client(
              ("transfer submit --id p:2 --debit a --credit b --amount 2 --code 1"
                      + " --ledger 3000000000")
                  .split(" "));
      assertThat(paid.out()).as(paid.err()).startsWith("created");
      assertThat(account(node, "b").path("credits_posted").asInt()).isEqualTo(35);
    }
  }

  @Test
  void whatWasSettledAfterAHoldExpiredIsImportedToo() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed();
        TestNode other = TestNode.in(folder.resolve("two")).embed()) {
      accounts(node);
      String limited =
          """
          {"id":"limited","ledger":"EUR","code":1,"flags":["debits_must_not_exceed_credits"]}""";
      assertThat(node.post("/v1/accounts", limited).body()).contains("created");
      settle(node, ROW.formatted("t:1", "shop", "limited", 9, ""));
      settle(
          node,
          ROW.formatted("t:2", "limited", "shop", 9, "\"pending\"")
              .replace("\"code\":1", "\"code\":1,\"timeout\":1"));
      Awaitility.await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> account(node, "limited").path("debits_pending").asInt() == 0);
      settle(node, ROW.formatted("t:3", "limited", "shop", 9, ""));
      assertThat(node.client(files("export")).exitCode()).isZero();
      Ran imported =
          other.client(files("import", "--rejects", folder.resolve("no.csv").toString()));
      assertThat(imported.out()).containsPattern("transfers +4 +4 +0 +0");
      assertThat(account(other, "limited").path("debits_posted").asInt()).isEqualTo(9);
      assertThat(account(other, "limited").path("debits_pending").asInt()).isZero();
      Ran back = node.client(files("import", "--rejects", folder.resolve("back.csv").toString()));
      assertThat(back.out()).containsPattern("transfers +4 +0 +4 +0");
      List<String> rows = Files.readAllLines(folder.resolve("transfers.csv"));
      String late =
          "late-"
              + rows.stream().filter(row -> row.startsWith("expired:")).findFirst().orElseThrow();
      Path one = Files.write(folder.resolve("late.csv"), List.of(rows.get(0), late));
      Ran refused =
          node.client(
              "import",
              "--transfers-file",
              one.toString(),
              "--rejects",
              folder.resolve("late-rejects.csv").toString());
      assertThat(refused.out())
          .as("a void of somebody's own that came too late: " + late)
          .containsPattern("transfers +1 +0 +0 +1");
    }
  }

  @Test
  void rowsOfAChainThatHasSettledAreNoRejectedOnesTheNextTime() throws Exception {
    Path csv = folder.resolve("chains.csv");
    Files.writeString(
        csv,
        "id,debit_account,credit_account,amount,currency,code,flags\n"
            + "c:1,leaver,shop,1,EUR,1,linked\nc:2,leaver,shop,1,EUR,1,linked\n"
            + "c:3,leaver,shop,1,EUR,1,\n"
            + "d:1,leaver,shop,1,EUR,1,linked\nd:2,leaver,nobody,1,EUR,1,\n");
    String[] command = {
      "import", "--transfers-file", csv.toString(), "--rejects", folder.resolve("r.csv").toString()
    };
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      accounts(node);
      assertThat(node.client(command).out()).containsPattern("transfers +5 +3 +0 +2");
      assertThat(node.client(command).out()).containsPattern("transfers +5 +0 +3 +2");
    }
  }

  @Test
  void rowsOfSettledChainsAreLookedUpTogether() throws Exception {
    int pairs = 2_000;
    StringBuilder csv =
        new StringBuilder("id,debit_account,credit_account,amount,currency,code,flags\n");
    for (int i = 0; i < pairs; i++) {
      csv.append("a:" + i + ",leaver,shop,1,EUR,1,linked\nb:" + i + ",shop,leaver,1,EUR,1,\n");
    }
    Path file = Files.writeString(folder.resolve("pairs.csv"), csv);
    String[] command = {"import", "--transfers-file", file.toString()};
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      accounts(node);
      assertThat(node.client(command).out()).containsPattern("transfers +4,000 +4,000 +0 +0");
      double before = requests(node);
      assertThat(node.client(command).out()).containsPattern("transfers +4,000 +0 +4,000 +0");
      assertThat(requests(node) - before).isLessThan(20);
    }
  }

  /** Number of HTTP requests that a node has answered. */
  private static double requests(TestNode node) throws Exception {
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("tallystick_http_requests_seconds_count"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  @Test
  void aSingleRowThatAPolicyForbidsIsARejectedRow() throws Exception {
    Path csv = folder.resolve("transfers.csv");
    Files.writeString(
        csv, "id,debit_account,credit_account,amount,currency,code\nt:9,vault,shop,0.81,EUR,1\n");
    Path rejects = folder.resolve("rejects.csv");
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      accounts(node);
      Ran ran =
          node.client(
              "import", "--transfers-file", csv.toString(), "--rejects", rejects.toString());
      assertThat(ran.exitCode()).isEqualTo(1);
      assertThat(ran.out()).containsPattern("transfers +1 +0 +0 +1");
      assertThat(Files.readAllLines(rejects).get(1))
          .startsWith("transfers.csv,2,debit_account,\"policy_refused: ")
          .endsWith("\"t:9,vault,shop,0.81,EUR,1\"");
    }
  }
}
