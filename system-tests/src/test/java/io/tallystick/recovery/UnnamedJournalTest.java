package io.tallystick.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.config.CassandraChoice;
import io.tallystick.node.NodeFixture;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node used an external Cassandra, which the operator omits from a command's options. */
@Tag("recovery")
class UnnamedJournalTest {
  @TempDir static Path folder;

  private static Path data;
  private static Path config;

  @BeforeAll
  static void settle() throws Exception {
    Keyspace journal = SharedCassandra.keyspace();
    data = folder.resolve("data");
    config = journal.writeConfig(folder.resolve("node.conf"));
    try (TestNode node = TestNode.in(data).journal(journal).embed()) {
      NodeFixture.begin(node.url());
      NodeFixture.transfers(node.url(), 0, 2);
      node.awaitJournalled();
    }
  }

  @Test
  void recoverBeginsNoEpochUntilTheJournalIsNamedOrGivenUp() {
    String recover = "recover --keep-source data";

    assertThat(run(recover + " --apply").exits(1).out())
        .contains("name no Cassandra", "--ignore cassandra");
    assertThat(data.resolve("epoch-1000")).doesNotExist();
    run(recover + " --ignore cassandra").ok();
    run(recover + " --without-cassandra").ok();
  }

  @Test
  void verifyDoesNotPassWithoutReadingTheJournal() {
    assertThat(run("verify").exits(1).err()).contains("--cassandra", "--without-cassandra");
    assertThat(run("verify --without-cassandra").ok().out()).contains("Intact");
    assertThat(run("verify --config " + config).ok().out()).contains("Cassandra    height");
  }

  @Test
  void aStartBeginsNoChildInPlaceOfTheJournal() {
    assertThatThrownBy(() -> TestNode.in(data).cassandra(CassandraChoice.child()).embed().close())
        .hasFieldOrPropertyWithValue("code", "journal_not_named")
        .hasMessageContainingAll("--cassandra", "remove " + data.resolve("journal-position"));
    assertThat(data.resolve("cassandra")).doesNotExist();
  }

  @Test
  void aChildThatTheNodeHasLeftIsNotUsedAgain() throws Exception {
    Path moved = folder.resolve("moved");
    Files.createDirectories(moved.resolve("cassandra"));
    try (TestNode node = TestNode.in(moved).journal(SharedCassandra.keyspace()).embed()) {
      NodeFixture.begin(node.url());
      node.awaitJournalled();
    }

    assertThatThrownBy(() -> TestNode.in(moved).cassandra(CassandraChoice.child()).embed().close())
        .hasFieldOrPropertyWithValue("code", "journal_not_named")
        .hasMessageContaining("has moved from its child");
    assertThat(TestNode.command("verify", "--data", moved.toString()).exits(1).err())
        .contains("--cassandra");
    assertThat(
            TestNode.command(
                    "recover", "--keep-source", "data", "--apply", "--data", moved.toString())
                .exits(1)
                .out())
        .contains("name no Cassandra");
  }

  private static Ran run(String command) {
    return TestNode.command((command + " --data " + data).split(" "));
  }
}
