package io.tallystick.e2e.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Files with a real node: repeated refused rows, ledgers moved between nodes, names in any script.
 */
@Tag("ci")
class FilesAndNamesTest {
  @TempDir Path folder;

  private Ran run(TestNode node, String command, String... more) {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of("--accounts-file", folder.resolve("accounts.csv").toString()));
    all.addAll(List.of("--transfers-file", folder.resolve("transfers.csv").toString()));
    if (command.equals("import")) {
      all.addAll(List.of("--rejects", folder.resolve("rejects.csv").toString()));
    }
    all.addAll(List.of(more));
    return node.client(all.toArray(String[]::new));
  }

  private void files(String accounts, String transfers) throws Exception {
    Files.writeString(folder.resolve("accounts.csv"), "account,currency,code,flags\n" + accounts);
    Files.writeString(
        folder.resolve("transfers.csv"),
        "id,debit_account,credit_account,amount,currency,code,flags\n" + transfers);
  }

  private static JsonNode account(TestNode node, String path) throws Exception {
    return Json.mapper().readTree(node.get("/v1/accounts/" + path).body());
  }

  @Test
  void rowsRefusedForLackOfFundsAreSentAgainOnceTheyAreWanted() throws Exception {
    String accounts = "purse,EUR,1,debits_must_not_exceed_credits\nshop,EUR,1,\nbank,EUR,1,\n";
    String payments =
        "p-1,purse,shop,5,EUR,1,\n17,purse,shop,1,EUR,1,linked\np-3,bank,shop,1,EUR,1,\n";
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      files(accounts, payments);
      Ran refused = run(node, "import");
      assertThat(refused.out()).containsPattern("transfers +3 +0 +0 +3");
      assertThat(refused.err()).contains("--retry-refused");
      files(accounts, "top-up,bank,purse,6,EUR,1,\n");
      assertThat(run(node, "import").exitCode()).isZero();
      files(accounts, payments);
      Ran plain = run(node, "import");
      assertThat(plain.out()).containsPattern("transfers +3 +0 +0 +3");
      Ran again = run(node, "import", "--retry-refused");
      assertThat(again.out()).as(again.err()).containsPattern("transfers +3 +3 +0 +0");
      assertThat(again.err()).contains("p-1", "retry:2:p-1", "retry:2:17");
      assertThat(run(node, "import", "--retry-refused").out())
          .containsPattern("transfers +3 +0 +3 +0");
      assertThat(run(node, "import").out()).containsPattern("transfers +3 +0 +3 +0");
      assertThat(account(node, "shop").path("credits_posted").asText()).isEqualTo("700");
    }
  }

  @Test
  void transfersSettleOnAccountsThatAreThereThoughTheirRowsAreUnreadable() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      files("till,EUR,1,\nshop,EUR,1,\nbank,EUR,1,\n", "");
      assertThat(run(node, "import").exitCode()).isZero();
      files(
          "till,EUR,1,\nshop,EUR,x,\nbank,EUR,1,\nnew,EUR,x,\n",
          "p-1,till,shop,5,EUR,1,linked\np-2,shop,bank,3,EUR,1,\n"
              + "p-1,till,shop,5,EUR,1,linked\np-2,shop,bank,3,EUR,1,\n"
              + "p-3,till,new,1,EUR,1,\n");
      Ran imported = run(node, "import");
      assertThat(imported.exitCode()).isEqualTo(1);
      assertThat(imported.out())
          .containsPattern("accounts +4 +0 +2 +2")
          .containsPattern("transfers +5 +2 +2 +1");
      assertThat(imported.err()).contains("credit_account_rejected");
      assertThat(account(node, "shop").path("credits_posted").asText()).isEqualTo("500");
      assertThat(account(node, "shop").path("debits_posted").asText()).isEqualTo("300");
    }
  }

  @Test
  void noTransferUsesAnAccountThatDiffersFromItsRow() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed()) {
      String accounts = "shop,EUR,1,\nbank,EUR,1,\ntill,EUR,1,";
      String transfers = "p-1,till,shop,5,EUR,1,\np-2,bank,till,2,EUR,1,\np-3,bank,shop,3,EUR,1,\n";
      files(accounts + "\n", "");
      run(node, "import").ok();

      files(accounts + "debits_must_not_exceed_credits\n", transfers);
      Ran imported = run(node, "import").exits(1);
      assertThat(imported.out()).containsPattern("transfers +3 +1 +0 +2");
      assertThat(imported.err())
          .containsOnlyOnce("exists_with_different_flags")
          .contains("debit_account_differs", "credit_account_differs");
      assertThat(account(node, "till").path("debits_posted").asText()).isEqualTo("0");

      files(accounts + "\n", transfers);
      assertThat(run(node, "import").ok().out()).containsPattern("transfers +3 +2 +1 +0");
    }
  }

  @Test
  void noNoteOfAnExportRunsInASpreadsheetAndAnImportRestoresIt() throws Exception {
    List<String> notes = List.of("=SUM(A1:A9)", "+a|b!c", "'@SUM(A1)", "+49 30", "a (b)");
    try (TestNode node = TestNode.in(folder.resolve("one")).embed();
        TestNode other = TestNode.in(folder.resolve("two")).embed()) {
      files("till,EUR,1,\nshop,EUR,1,\n", "");
      run(node, "import").ok();
      for (int i = 0; i < notes.size(); i++) {
        String pay = "transfer submit --debit till --credit shop --amount 1 --ledger EUR --code 1";
        List<String> words = new ArrayList<>(List.of(pay.split(" ")));
        words.addAll(List.of("--id", "p-" + i, "--note=" + notes.get(i)));
        node.client(words.toArray(String[]::new)).ok();
      }

      run(node, "export").ok();
      assertThat(folder.resolve("transfers.csv"))
          .content()
          .contains(",'=SUM(A1:A9)", ",'+a|b!c", ",''@SUM(A1)", ",'+49 30", ",a (b)");

      run(other, "import").ok();
      assertThat(other.client("transfer", "list", "--json").ok().json().findValuesAsText("note"))
          .containsExactlyInAnyOrderElementsOf(notes);
    }
  }

  @Test
  void ledgersOfTheirOwnMakingTravelWithTheAccounts() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("one")).embed();
        TestNode other = TestNode.in(folder.resolve("two")).embed()) {
      node.client("ledger", "create", "POINTS", "--id", "3000000000", "--scale", "1");
      files(
          "müller:1,POINTS,1,\n2026-12-21/17,POINTS,1,\n",
          "9a3b,müller:1,2026-12-21/17,1.5,POINTS,1,\n");
      Ran imported = run(node, "import");
      assertThat(imported.exitCode()).as(imported.err()).isZero();
      assertThat(run(node, "export", "--spreadsheet").exitCode()).isZero();
      assertThat(folder.resolve("accounts.csv"))
          .content()
          .startsWith("\uFEFF")
          .contains("müller:1");
      Ran moved = run(other, "import");
      assertThat(moved.exitCode()).as(moved.err()).isZero();
      assertThat(account(other, "m%C3%BCller:1").path("debits_posted").asText()).isEqualTo("15");
      assertThat(account(other, "mu%CC%88ller:1").path("id").asText()).isEqualTo("müller:1");
      assertThat(account(other, "2026-12-21%2F17").path("credits_posted").asText()).isEqualTo("15");
      assertThat(other.client("transfer", "show", "9a3b").exitCode()).isZero();
    }
  }
}
