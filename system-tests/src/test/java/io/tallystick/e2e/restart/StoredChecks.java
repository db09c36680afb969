package io.tallystick.e2e.restart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.config.CassandraChoice;
import io.tallystick.e2e.transfers.NotesTest;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares this version's reading of stored data with the answers of the release that wrote it. */
final class StoredChecks {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PAYMENT =
"""
{"id":"new","debit_account_id":"a:0","credit_account_id":"a:13","amount":"1","ledger":"EUR","code":1,"note":"since then"}
""";

  private static final String CAPPED =
      """
      {"code":"capped","name":"Capped","roles":["submit"],"caps":[{"ledger":"EUR","cap":"5"}]}
      """;

  /** Every stored ledger has this transfer. */
  private static final String BOOKED =
"""
{"id":"t:0:0","debit_account_id":"a:0","credit_account_id":"a:1","amount":"100","ledger":"EUR","code":1,"user_data_32":20261221}
""";

  private StoredChecks() {}

  /** A node on this folder whose clock continues from the time of the answers. */
  static NodeSetup node(JsonNode answers, Path data) {
    return TestNode.in(data).clock(StoredFolders.clock(answers));
  }

  /** The folder opens without Cassandra, takes new records, verifies, and opens again. */
  static void goesOnAlone(JsonNode answers, Path data) throws Exception {
    goesOn(answers, data, CassandraChoice.none());
    TestNode.command("verify", "--without-cassandra", "--data", data.toString()).ok();
    try (TestNode node = node(answers, data).embed()) {
      keepsWhatWasAdded(node);
    }
  }

  /** The folder opens unchanged, and takes a transfer and records of later formats. */
  static void goesOn(JsonNode answers, Path data, CassandraChoice cassandra) throws Exception {
    try (TestNode node = node(answers, data).cassandra(cassandra).embed()) {
      isUnchangedByARepeat(answers, node);
      assertThat(node.post("/v1/accounts/restrictions", "{\"id\":\"a:13\"}").body())
          .contains("\"created\"");
      node.create("/v1/participants", CAPPED);
      assertThat(node.post("/v1/transfers", PAYMENT).body()).contains("\"created\"");
      if (cassandra.mode() != CassandraChoice.Mode.NONE) {
        node.awaitJournalled();
      }
    }
  }

  static void keepsWhatWasAdded(TestNode node) throws Exception {
    assertThat(NotesTest.noteOf(node, "new")).isEqualTo("since then");
    assertThat(node.get("/v1/participants/capped").body()).contains("\"cap\":\"5\"");
    assertThat(node.get("/v1/accounts/a:13").body()).contains("\"restricted\":true");
    assertThat(node.get("/v1/accounts/a:0").body()).contains("\"restricted\":false");
  }

  /** The archive alone restores the ledger into {@code data}, and archives its next transfer. */
  static void isRecoveredAndContinued(JsonNode answers, Path archive, Path data) throws Exception {
    String source = archive.toString();
    TestNode.command(
            "recover",
            "--without-cassandra",
            "--archive",
            source,
            "--data",
            data.toString(),
            "--apply")
        .ok();
    try (TestNode node = node(answers, data).config(data.resolve("epoch-1000/node.conf")).embed()) {
      isUnchangedByARepeat(answers, node);
      assertThat(node.post("/v1/transfers", PAYMENT).body()).contains("\"created\"");
    }
    JsonNode verified = TestNode.command("verify", "--json", "--archive", source).ok().json();
    assertThat(verified.path("height").asLong())
        .isGreaterThan(answers.at("/status/sealed_height").asLong());
  }

  /** Repeats a booked transfer, and then compares the head and all records of the answers. */
  private static void isUnchangedByARepeat(JsonNode answers, TestNode node) throws Exception {
    assertThat(node.post("/v1/transfers", BOOKED).body()).contains("\"result\":\"exists\"");
    JsonNode status = answers.required("status");
    assertThat(node.get("/v1/batches/" + status.required("sealed_height").asText()).body())
        .contains(status.required("sealed_hash").asText());
    sameAsStored(answers, node, "accounts", Set.of());
    sameAsStored(answers, node, "transfers", Set.of());
    for (Map.Entry<String, JsonNode> list : answers.path("lists").properties()) {
      // A page has its rows under the last word of its path. Its epoch changes with a recovery.
      String rows = URI.create(list.getKey()).getPath().substring("/v1/".length());
      keeps(list.getValue().required(rows), read(node, list.getKey()).path(rows), rows);
    }
  }

  /** Every field that existed has its old value, except the balances of {@code changed}. */
  static void sameAsStored(JsonNode answers, TestNode node, String kind, Set<String> changed)
      throws Exception {
    for (Map.Entry<String, JsonNode> one : answers.required(kind).properties()) {
      ObjectNode stored = one.getValue().deepCopy();
      if (changed.contains(one.getKey())) {
        stored.remove(List.of("debits_posted", "credits_posted", "restricted"));
      }
      String path = "/v1/" + kind + "/" + URLEncoder.encode(one.getKey(), StandardCharsets.UTF_8);
      keeps(stored, read(node, path), path);
    }
  }

  static JsonNode read(TestNode node, String path) throws Exception {
    return JSON.readTree(node.get(path).body());
  }

  /** Every field that existed has its old value; new ones may stand beside it. */
  static void keeps(JsonNode stored, JsonNode now, String place) {
    if (stored.isObject()) {
      for (Map.Entry<String, JsonNode> field : stored.properties()) {
        // An account's height is that of the read, and every start or repeat adds a batch.
        if (!stored.has("debits_posted") || !field.getKey().equals("height")) {
          keeps(field.getValue(), now.path(field.getKey()), place + "/" + field.getKey());
        }
      }
    } else if (stored.isArray()) {
      assertThat(now.getNodeType()).as(place).isEqualTo(stored.getNodeType());
      assertThat(now.size()).as("rows of %s", place).isEqualTo(stored.size());
      for (int row = 0; row < stored.size(); row++) {
        keeps(stored.get(row), now.get(row), place + "/" + row);
      }
    } else {
      assertThat(now).as(place).isEqualTo(stored);
    }
  }
}
