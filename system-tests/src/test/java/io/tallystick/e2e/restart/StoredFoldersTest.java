package io.tallystick.e2e.restart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.e2e.transfers.NotesTest;
import io.tallystick.node.CassandraChoice;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.system.Ran;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * This version can open data folders of released versions and continue, including with its new
 * features.
 */
@Tag("upgrade")
class StoredFoldersTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String PAYMENT =
"""
{"id":"new","debit_account_id":"a:0","credit_account_id":"a:13","amount":"1","ledger":"EUR","code":1,"note":"since then"}
""";

  private static final String CAPPED =
      """
      {"code":"capped","name":"Capped","roles":["submit"],"caps":[{"ledger":"EUR","cap":"5"}]}
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"e23e52d4", "6c003f9e", "b8628f67"})
  void aFolderAloneGoesOn(String release) throws Exception {
    Path data = StoredFolders.unpack(release, folder.resolve("data"));
    goesOn(StoredFolders.answers(release), data, CassandraChoice.none());
    assertThat(
            TestNode.command("verify", "--without-cassandra", "--data", data.toString()).exitCode())
        .isZero();
    try (TestNode node = TestNode.in(data).embed()) {
      keepsWhatWasAdded(node);
    }
  }

  @Test
  void aJournalWithAPublicLogGoesOn() throws Exception {
    goesOnAndIsRebuilt(
        StoredFolders.answers("b8628f67"),
        StoredFolders.unpack("b8628f67", folder.resolve("data")));
  }

  /** Too large for the repository. */
  @Test
  void theJournalOfTheFirstReleaseGoesOn() throws Exception {
    goesOnAndIsRebuilt(
        StoredFolders.sharedAnswers("with-cassandra"), unpackShared("with-cassandra"));
  }

  @Test
  void aFolderWithRestrictionsAndEscrowsGoesOn() throws Exception {
    String name = "with-cassandra-77c28c75";
    goesOn(StoredFolders.sharedAnswers(name), unpackShared(name), CassandraChoice.none());
  }

  @Test
  void aJournalInFormatFiveGoesOn() throws Exception {
    String name = "with-cassandra-ad711609";
    goesOnAndIsRebuilt(StoredFolders.sharedAnswers(name), unpackShared(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"77c28c75", "ad711609"})
  void anArchiveIsRecoveredAndContinued(String release) throws Exception {
    String archive = unpackShared("archive-" + release).toString();
    Path data = folder.resolve("data");
    TestNode.command(
            "recover",
            "--without-cassandra",
            "--archive",
            archive,
            "--data",
            data.toString(),
            "--apply")
        .ok();
    JsonNode answers = StoredFolders.sharedAnswers("with-cassandra-" + release);
    try (TestNode node = TestNode.in(data).config(data.resolve("epoch-1000/node.conf")).embed()) {
      sameAsStored(answers, node, "accounts", Set.of());
      sameAsStored(answers, node, "transfers", Set.of());
      assertThat(node.post("/v1/transfers", PAYMENT).body()).contains("\"created\"");
    }
    assertThat(
            TestNode.command("verify", "--json", "--archive", archive)
                .ok()
                .json()
                .path("height")
                .asLong())
        .isGreaterThan(answers.at("/status/sealed_height").asLong());
  }

  @Test
  void capsAndLimitedKeysStay() throws Exception {
    Path stored = unpackShared("signed-ad711609");
    Path key =
        Files.setPosixFilePermissions(
            stored.resolve("operator.pem"), PosixFilePermissions.fromString("rw-------"));
    try (TestNode node = TestNode.in(stored.resolve("data")).signed(KeyFile.read(key)).embed()) {
      assertThat(node.operator().get("/v1/participants/bank").body())
          .contains("\"cap\":\"100000\"", "\"60000\"", "\"limits\"");
    }
    TestNode.command("verify", "--without-cassandra", "--data", stored + "/data").ok();
  }

  /** The folder in the repository lacks these keys. */
  @Test
  void thePublicLogGoesOnWithItsKeys() throws Exception {
    Path data = unpackShared("with-cassandra-b8628f67");
    String key = Files.readString(data.resolve("public-log/ed25519.key"));
    goesOn(StoredFolders.answers("b8628f67"), data, CassandraChoice.none());
    assertThat(data.resolve("public-log/ed25519.key")).hasContent(key);
  }

  private void goesOnAndIsRebuilt(JsonNode answers, Path data) throws Exception {
    goesOn(answers, data, CassandraChoice.child());
    Path rebuilt = Files.createDirectories(folder.resolve("rebuilt"));
    Files.move(data.resolve("cassandra"), rebuilt.resolve("cassandra"));
    Ran ran = TestNode.command("rebuild", "--from-cassandra", "--data", rebuilt.toString());
    assertThat(ran.exitCode()).as(ran.out() + ran.err()).isZero();
    try (TestNode node = TestNode.in(rebuilt).embed()) {
      sameAsStored(answers, node, "accounts", Set.of("a:0", "a:13"));
      keepsWhatWasAdded(node);
    }
  }

  private static void keepsWhatWasAdded(TestNode node) throws Exception {
    assertThat(NotesTest.noteOf(node, "new")).isEqualTo("since then");
    assertThat(node.get("/v1/participants/capped").body()).contains("\"cap\":\"5\"");
    assertThat(node.get("/v1/accounts/a:13").body()).contains("\"restricted\":true");
    assertThat(node.get("/v1/accounts/a:0").body()).contains("\"restricted\":false");
  }

  private Path unpackShared(String name) throws Exception {
    return StoredFolders.unpackShared(name, folder.resolve(name));
  }

  private static void goesOn(JsonNode answers, Path data, CassandraChoice cassandra)
      throws Exception {
    try (TestNode node = TestNode.in(data).cassandra(cassandra).embed()) {
      sameAsStored(answers, node, "accounts", Set.of());
      sameAsStored(answers, node, "transfers", Set.of());
      JsonNode status = answers.path("status");
      String newest = node.get("/v1/batches/" + status.path("sealed_height").asText()).body();
      assertThat(newest).contains(status.path("sealed_hash").asText());
      assertThat(node.post("/v1/accounts/restrictions", "{\"id\":\"a:13\"}").body())
          .contains("\"created\"");
      node.create("/v1/participants", CAPPED);
      assertThat(node.post("/v1/transfers", PAYMENT).body()).contains("\"created\"");
      if (cassandra.mode() != CassandraChoice.Mode.NONE) {
        node.awaitJournalled();
      }
    }
  }

  /** Every field that existed has its old value. */
  private static void sameAsStored(
      JsonNode answers, TestNode node, String kind, Set<String> changed) throws Exception {
    JsonNode stored = answers.path(kind);
    for (Map.Entry<String, JsonNode> one : stored.properties()) {
      String id = URLEncoder.encode(one.getKey(), StandardCharsets.UTF_8);
      JsonNode now = JSON.readTree(node.get("/v1/" + kind + "/" + id).body());
      for (Map.Entry<String, JsonNode> field : one.getValue().properties()) {
        if (!changed.contains(one.getKey()) || !field.getKey().matches(".*_posted|restricted")) {
          assertThat(now.get(field.getKey()))
              .as("%s of %s", field.getKey(), one.getKey())
              .isEqualTo(field.getValue());
        }
      }
    }
  }
}
