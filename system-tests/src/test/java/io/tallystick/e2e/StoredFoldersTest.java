package io.tallystick.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.node.CassandraChoice;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This version can open data folders of released versions and continue, including with its new
 * features.
 */
class StoredFoldersTest {
  private static final Path STORED = Path.of("../../shared/data/stored");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PAYMENT =
"""
{"id":"new","debit_account_id":"a:0","credit_account_id":"a:13","amount":"1","ledger":"EUR","code":1,"note":"since then"}
""";

  @TempDir Path folder;

  /** One folder of each release: e23e52d4, 6c003f9e and b8628f67. */
  @ParameterizedTest
  @ValueSource(strings = {"alone", "with-cassandra-6c003f9e", "with-cassandra-b8628f67"})
  void aFolderAloneGoesOn(String name) throws Exception {
    Path data = unpack(name);
    goesOn(name, data, CassandraChoice.none());
    assertThat(
            TestNode.command("verify", "--without-cassandra", "--data", data.toString()).exitCode())
        .isZero();
    try (TestNode node = TestNode.in(data).embed()) {
      keepsWhatWasAdded(node);
    }
  }

  /** The first and the latest release. */
  @ParameterizedTest
  @ValueSource(strings = {"with-cassandra", "with-cassandra-b8628f67"})
  void aFolderWithCassandraGoesOnAndIsRebuiltWithAllItHolds(String name) throws Exception {
    Path data = unpack(name);
    goesOn(name, data, CassandraChoice.child());
    Path rebuilt = Files.createDirectories(folder.resolve("rebuilt"));
    Files.move(data.resolve("cassandra"), rebuilt.resolve("cassandra"));
    Ran ran = TestNode.command("rebuild", "--from-cassandra", "--data", rebuilt.toString());
    assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
    try (TestNode node = TestNode.in(rebuilt).cassandra(CassandraChoice.child()).embed()) {
      sameAsStored(name, node, "accounts", Set.of("a:0", "a:13"));
      keepsWhatWasAdded(node);
    }
  }

  private static void keepsWhatWasAdded(TestNode node) throws Exception {
    assertThat(NotesTest.noteOf(node, "new")).isEqualTo("since then");
    assertThat(node.get("/v1/accounts/a:13").body()).contains("\"restricted\":true");
    assertThat(node.get("/v1/accounts/a:0").body()).contains("\"restricted\":false");
  }

  private Path unpack(String name) throws Exception {
    Path archive = STORED.resolve(name + ".tar.xz");
    assumeTrue(Files.exists(archive), "skipped: the data of ../shared/data/stored is not here");
    Path data = Files.createDirectories(folder.resolve(name));
    String[] tar = {"tar", "-C", data.toString(), "-xJf", archive.toString()};
    assertThat(new ProcessBuilder(tar).inheritIO().start().waitFor()).isZero();
    return data;
  }

  private static void goesOn(String name, Path data, CassandraChoice cassandra) throws Exception {
    try (TestNode node = TestNode.in(data).cassandra(cassandra).embed()) {
      sameAsStored(name, node, "accounts", Set.of());
      sameAsStored(name, node, "transfers", Set.of());
      JsonNode status = JSON.readTree(STORED.resolve(name + ".json").toFile()).path("status");
      String newest = node.get("/v1/batches/" + status.path("sealed_height").asText()).body();
      assertThat(newest).contains(status.path("sealed_hash").asText());
      assertThat(node.post("/v1/accounts/restrictions", "{\"id\":\"a:13\"}").body())
          .contains("\"created\"");
      assertThat(node.post("/v1/transfers", PAYMENT).body()).contains("\"created\"");
      if (cassandra.mode() != CassandraChoice.Mode.NONE) {
        Awaitility.await()
            .atMost(Duration.ofSeconds(60))
            .until(
                () -> {
                  JsonNode now = JSON.readTree(node.get("/v1/status").body());
                  return now.path("journalled_height").equals(now.path("sealed_height"));
                });
      }
    }
  }

  /** Every field that existed has its old value. */
  private static void sameAsStored(String name, TestNode node, String kind, Set<String> changed)
      throws Exception {
    JsonNode stored = JSON.readTree(STORED.resolve(name + ".json").toFile()).path(kind);
    for (Map.Entry<String, JsonNode> one : stored.properties()) {
      String id = URLEncoder.encode(one.getKey(), StandardCharsets.UTF_8);
      JsonNode now = JSON.readTree(node.get("/v1/" + kind + "/" + id).body());
      for (Map.Entry<String, JsonNode> field : one.getValue().properties()) {
        if (!changed.contains(one.getKey()) || !field.getKey().endsWith("_posted")) {
          assertThat(now.get(field.getKey()))
              .as("%s of %s", field.getKey(), one.getKey())
              .isEqualTo(field.getValue());
        }
      }
    }
  }
}
