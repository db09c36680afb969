package io.tallystick.e2e.restart;

import static io.tallystick.e2e.restart.StoredChecks.goesOn;
import static io.tallystick.e2e.restart.StoredChecks.goesOnAlone;
import static io.tallystick.e2e.restart.StoredChecks.isRecoveredAndContinued;
import static io.tallystick.e2e.restart.StoredChecks.keepsWhatWasAdded;
import static io.tallystick.e2e.restart.StoredChecks.node;
import static io.tallystick.e2e.restart.StoredChecks.sameAsStored;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.config.CassandraChoice;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.system.Ran;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"e23e52d4", "6c003f9e", "b8628f67"})
  void aFolderAloneGoesOn(String release) throws Exception {
    Path data = StoredFolders.unpack(release, folder.resolve("data"));
    goesOnAlone(StoredFolders.answers(release), data);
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

  @ParameterizedTest
  @ValueSource(strings = {"ad711609", "53eddeba"})
  void aJournalInFormatFiveOrSixGoesOn(String release) throws Exception {
    String name = "with-cassandra-" + release;
    goesOnAndIsRebuilt(StoredFolders.sharedAnswers(name), unpackShared(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"77c28c75", "ad711609", "53eddeba"})
  void anArchiveIsRecoveredAndContinued(String release) throws Exception {
    isRecoveredAndContinued(
        StoredFolders.sharedAnswers("with-cassandra-" + release),
        unpackShared("archive-" + release),
        folder.resolve("data"));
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
    try (TestNode node = node(answers, rebuilt).embed()) {
      sameAsStored(answers, node, "accounts", Set.of("a:0", "a:13"));
      keepsWhatWasAdded(node);
    }
  }

  private Path unpackShared(String name) throws Exception {
    return StoredFolders.unpackShared(name, folder.resolve(name));
  }
}
