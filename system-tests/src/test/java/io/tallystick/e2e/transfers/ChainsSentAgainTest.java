package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JSON responses to repeated linked rows, whether they had settled or not. */
@Tag("ci")
class ChainsSentAgainTest {
  @TempDir static Path folder;
  private static TestNode node;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(folder).embed();
    node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
    node.post("/v1/accounts", "[" + account("a", "") + "," + account("b", "") + "]");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aChainThatSettledAsSentExistsInEveryRow() throws Exception {
    String legs = leg("x-1", 5, true) + "," + leg("x-2", 6, true) + "," + leg("x-3", 7, false);
    JsonNode first = rows("/v1/transfers", legs);
    assertThat(results(first)).containsExactly("created", "created", "created");
    JsonNode again = rows("/v1/transfers", legs + "," + leg("x-4", 8, false));
    assertThat(results(again)).containsExactly("exists", "exists", "exists", "created");
    for (int row = 0; row < 3; row++) {
      assertThat(again.get(row).get("timestamp")).isEqualTo(first.get(row).get("timestamp"));
    }
  }

  @Test
  void aChainOfWhichOneRowDiffersOrIsNewStaysAsTheLedgerAnswered() throws Exception {
    rows("/v1/transfers", leg("y-1", 5, true) + "," + leg("y-2", 6, false));
    JsonNode other = rows("/v1/transfers", leg("y-1", 5, true) + "," + leg("y-2", 60, false));
    assertThat(results(other)).containsExactly("exists", "linked_event_failed");
    JsonNode renamed = rows("/v1/transfers", leg("y-1", 5, true) + "," + leg("y-3", 6, false));
    assertThat(results(renamed)).containsExactly("exists", "linked_event_failed");
  }

  @Test
  void linkedAccountsExistInEveryRowToo() throws Exception {
    String accounts = account("c", "\"linked\"") + "," + account("d", "");
    assertThat(results(rows("/v1/accounts", accounts))).containsExactly("created", "created");
    assertThat(results(rows("/v1/accounts", accounts))).containsExactly("exists", "exists");
  }

  private static JsonNode rows(String path, String rows) throws Exception {
    return new ObjectMapper().readTree(node.post(path, "[" + rows + "]").body());
  }

  private static List<String> results(JsonNode rows) {
    List<String> results = new ArrayList<>();
    rows.forEach(row -> results.add(row.get("result").asText()));
    return results;
  }

  private static String account(String id, String flags) {
    return "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[%s]}".formatted(id, flags);
  }

  private static String leg(String id, int amount, boolean linked) {
    return """
        {"id":"%s","debit_account_id":"a","credit_account_id":"b","amount":"%d",
         "ledger":"EUR","code":1,"flags":[%s]}"""
        .formatted(id, amount, linked ? "\"linked\"" : "");
  }
}
