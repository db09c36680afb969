package io.tallystick.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.node.NodeExit;
import io.tallystick.node.NodeFixture;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.journal.DataCentre;
import io.tallystick.persistence.journal.JournalConfig;
import io.tallystick.persistence.journal.JournalSchema;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.system.Keyspace;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("recovery")
final class ExternalCassandraTest {
  private static final String DATACENTER = CassandraChild.DATACENTER;
  private static final String UNIT =
      "WHERE persistence_id = 'settlement-batches|main|1' AND partition_nr = 0 AND sequence_nr = ?";

  @TempDir Path folder;

  private NodeConfiguration configuration(String hocon) throws IOException {
    return NodeConfiguration.ofFile(Files.writeString(folder.resolve("node.conf"), hocon));
  }

  @Test
  void withoutAddressesThereIsNone() {
    for (CassandraChoice choice : List.of(CassandraChoice.child(), CassandraChoice.none())) {
      assertThat(ExternalCassandra.settings(choice, NodeConfiguration.defaults())).isEmpty();
    }
  }

  @Test
  void theConfigurationNamesAClusterWithItsReplicationAndCredentials() throws IOException {
    NodeConfiguration configuration =
        configuration(
            """
            tallystick.cassandra {
              contact-points = ["a:9042", "b:9042"]
              datacenter = dc1
              keyspace = money
              entity-keyspace = money_entities
              replicas { dc1 = 3 }
            }
            datastax-java-driver.advanced.auth-provider.username = operator
            """);
    JournalSettings settings =
        ExternalCassandra.settings(CassandraChoice.child(), configuration).orElseThrow();
    assertThat(settings.contactPoints()).containsExactly("a:9042", "b:9042");
    assertThat(settings.datacenter()).isEqualTo("dc1");
    assertThat(settings.keyspace()).isEqualTo("money");
    assertThat(settings.entityKeyspace()).isEqualTo("money_entities");
    assertThat(settings.replication()).isEqualTo("{'class': 'NetworkTopologyStrategy', 'dc1': 3}");
    assertThat(
            JournalConfig.resolved(settings)
                .getString("datastax-java-driver.advanced.auth-provider.username"))
        .isEqualTo("operator");
  }

  @Test
  void aNodeJournalsInAClusterThatItsFileNamesAndTellsWhatThatRefuses() throws Exception {
    assertThatThrownBy(() -> start("wrong", config("wrong", DATACENTER + " = 1, nowhere = 3")))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refused -> assertThat(refused.code()).isEqualTo("cassandra_refused"))
        .hasMessageContaining("nowhere");
    try (TestNode node = start("right", config("right", DATACENTER + " = 1"))) {
      NodeFixture.begin(node.url());
      allIsJournalled(node);
    }
    assertOneReplicaInTheDataCentre("right_units");
  }

  @Test
  void withoutReplicasTheKeyspacesFollowTheDataCentreOfTheContactPoint() {
    Keyspace keyspace = SharedCassandra.keyspace();
    JournalSettings settings =
        ExternalCassandra.settings(
                keyspace.choice(), NodeConfiguration.of(Optional.empty(), keyspace.settings()))
            .orElseThrow();
    try (CqlSession session = JournalSessions.open(settings)) {
      assertThat(DataCentre.of(session)).isEqualTo(new DataCentre(DATACENTER, 1));
      JournalSchema.createSettlement(session, settings);
      JournalSchema.createEntities(session, settings);
    }
    assertOneReplicaInTheDataCentre(keyspace.name());
    assertOneReplicaInTheDataCentre(keyspace.entities());
  }

  private void assertOneReplicaInTheDataCentre(String keyspace) {
    try (CqlSession session = session()) {
      assertThat(
              session
                  .execute(
                      "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?",
                      keyspace)
                  .one()
                  .getMap(0, String.class, String.class))
          .containsEntry(DATACENTER, "1")
          .containsEntry("class", "org.apache.cassandra.locator.NetworkTopologyStrategy");
    }
  }

  @Test
  void aCopyOfARunningNodesFolderIsNotStartedOnItsJournal() throws Exception {
    Path config = config("copied", DATACENTER + " = 1");
    try (TestNode node = start("original", config)) {
      NodeFixture.begin(node.url());
      allIsJournalled(node);
    }
    NodeFixture.copyTree(folder.resolve("original"), folder.resolve("copy"));
    try (TestNode original = start("original", config)) {
      assertThatThrownBy(() -> start("copy", config))
          .isInstanceOfSatisfying(
              TallystickException.class,
              refused -> {
                assertThat(refused.code()).isEqualTo("journal_in_use");
                assertThat(NodeExit.ofRefusedStart(refused, 1)).isEqualTo(NodeExit.OTHER_HISTORY);
              })
          .hasMessageContaining(folder.resolve("original").toString())
          .hasMessageContaining(folder.resolve("copy").toString());
      NodeFixture.transfers(original.url(), 1, 1);
      allIsJournalled(original);
    }
  }

  @Test
  void aHistoryThatCassandraHoldsIsRestoredAndNoOtherIsBegunBesideIt() throws Exception {
    Path config = config("lost", DATACENTER + " = 1");
    try (TestNode node = start("lost", config)) {
      NodeFixture.begin(node.url());
      NodeFixture.transfers(node.url(), 1, 1);
      allIsJournalled(node);
    }
    assertThat(refusal("new", config)).isEqualTo("history_exists");
    TestNode.command("recover", "--apply", "--data", folder + "/new", "--config", config.toString())
        .ok();
    try (TestNode node = start("new", config)) {
      assertThat(NodeFixture.transfers(node.url(), 1, 1)).contains("\"result\":\"exists\"");
      assertThat(NodeFixture.transfers(node.url(), 2, 1)).contains("\"result\":\"created\"");
    }
    assertThat(refusal("lost", config)).as("found again").isEqualTo("history_newer_epoch");
  }

  @Test
  void anOlderCopySignsNothingOnceTheJournalHasShownThatItIsOne() throws Exception {
    Path config = config("older", DATACENTER + " = 1");
    Path data = folder.resolve("older");
    try (TestNode node = start("older", config)) {
      NodeFixture.begin(node.url());
      allIsJournalled(node);
    }
    NodeFixture.copyTree(data, folder.resolve("backup"));
    try (TestNode node = start("older", config)) {
      settle(node, 1);
    }
    Files.move(data, folder.resolve("newer"));
    Files.move(folder.resolve("backup"), data);
    try (TestNode node = start("older", config)) {
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> node.awaitStop() == NodeExit.OTHER_HISTORY);
    }
    try (TestNode withoutJournal = NodeFixture.start(data, NodeFixture.settings(64))) {
      assertThat(NodeFixture.get(withoutJournal.url(), "/v1/status"))
          .contains("log_forked: the journal holds batches that this history lacks");
    }
  }

  private String refusal(String name, Path config) {
    return catchThrowableOfType(TallystickException.class, () -> start(name, config).close())
        .code();
  }

  @Test
  void unitsThatWereDeletedOrChangedAreNamedByVerifyAndWrittenAnewByARestart() throws Exception {
    Path config = config("damaged", DATACENTER + " = 1");
    try (TestNode node = start("damaged", config)) {
      NodeFixture.begin(node.url());
      for (int i = 0; i < 5; i++) {
        NodeFixture.transfers(node.url(), i, 1);
        allIsJournalled(node);
      }
    }
    assertThat(verify("damaged", config).damages()).isEmpty();
    try (CqlSession session = session()) {
      session.execute("DELETE FROM damaged_units.messages " + UNIT, 3L);
      session.execute("DELETE FROM damaged_units.messages " + UNIT, 4L);
      isNamed(verify("damaged", config), "journal_hole", 3);
      restart("damaged", config);
      assertThat(verify("damaged", config).damages()).isEmpty();

      UUID time =
          session
              .execute("SELECT timestamp FROM damaged_units.messages " + UNIT, 3L)
              .one()
              .getUuid(0);
      session.execute(
          "UPDATE damaged_units.messages SET event = 0x0102 " + UNIT + " AND timestamp = ?",
          3L,
          time);
      isNamed(verify("damaged", config), "journal_unit_damaged", 3);
      session.execute(
          "INSERT INTO damaged_units.journal_mend (group_name, epoch, unit) VALUES ('main', 1, 3)");
      restart("damaged", config);
      assertThat(verify("damaged", config).damages()).isEmpty();

      session.execute(
          "DELETE FROM damaged_units.messages WHERE persistence_id = 'settlement-batches|main|1'"
              + " AND partition_nr = 0 AND sequence_nr > 2");
      VerifyReport cut = verify("damaged", config);
      isNamed(cut, "journal_cut", 3);
      assertThat(cut.damages().get(0).message()).contains("Restart the node");
      restart("damaged", config);
      assertThat(verify("damaged", config).damages()).isEmpty();
    }
  }

  @Test
  void aNodeThatSettlesOnWhileItIsVerifiedIsNotTakenForOneWithoutItsEnd() throws Exception {
    Path config = config("growing", DATACENTER + " = 1");
    try (TestNode node = start("growing", config)) {
      NodeFixture.begin(node.url());
      allIsJournalled(node);
      AtomicInteger more = new AtomicInteger();
      VerifyReport report =
          verify(
              "growing",
              config,
              (stage, height, last, records) -> {
                if (stage.equals("local store") && height == last && more.get() == 0) {
                  settle(node, more.incrementAndGet());
                }
              });
      assertThat(more).hasValue(1);
      assertThat(report.journalHeight()).isGreaterThan(report.localHeight());
      assertThat(report.damages()).isEmpty();
    }
  }

  private static void settle(TestNode node, int id) {
    try {
      NodeFixture.transfers(node.url(), id, 1);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    allIsJournalled(node);
  }

  private void restart(String name, Path config) throws Exception {
    try (TestNode node = start(name, config)) {
      allIsJournalled(node);
    }
  }

  private static void isNamed(VerifyReport report, String code, long unit) {
    assertThat(report.notes()).isEmpty();
    assertThat(report.damages())
        .singleElement()
        .satisfies(
            damage -> {
              assertThat(damage.code()).isEqualTo(code);
              assertThat(damage.place()).isEqualTo("settlement-batches|main|1, unit " + unit);
              assertThat(damage.firstByte()).isEqualTo(-1);
            });
  }

  private VerifyReport verify(String name, Path config) {
    return verify(name, config, (stage, height, last, records) -> {});
  }

  private VerifyReport verify(String name, Path config, VerifyProgress progress) {
    return new EmbeddedLauncher()
        .verify(
            new VerifyOptions(
                folder.resolve(name), null, CassandraChoice.child(), Optional.of(config)),
            progress);
  }

  private static CqlSession session() {
    return JournalSessions.open(
        JournalSettings.at(List.of("127.0.0.1:" + SharedCassandra.contactPoint().getPort())));
  }

  private static void allIsJournalled(TestNode node) {
    await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () -> {
              JsonNode status = new ApiClient(node.url()).get("/v1/status");
              long journalled = status.path("journalled_height").asLong();
              return journalled > 0
                  && journalled == status.path("settled_height").asLong()
                  && status.path("journal").asText().equals("up");
            });
  }

  private Path config(String keyspace, String replicas) throws IOException {
    return Files.writeString(
        folder.resolve(keyspace + ".conf"),
        """
        include classpath("cassandra-cluster.conf")
        tallystick.cassandra {
          contact-points = ["127.0.0.1:%d"], datacenter = %s, replicas { %s }
          keyspace = %s_units, entity-keyspace = %s_entities
        }
        """
            .formatted(
                SharedCassandra.contactPoint().getPort(),
                DATACENTER,
                replicas,
                keyspace,
                keyspace));
  }

  private TestNode start(String name, Path config) {
    return TestNode.in(folder.resolve(name))
        .cassandra(CassandraChoice.child())
        .config(config)
        .embed();
  }

  @Test
  void theCommandLineWins() throws IOException {
    NodeConfiguration configuration =
        configuration("tallystick.cassandra.contact-points = [\"a:9042\"]");
    assertThat(
            ExternalCassandra.settings(CassandraChoice.external("c", 9_142), configuration)
                .orElseThrow()
                .contactPoints())
        .containsExactly("c:9142");
    assertThat(ExternalCassandra.settings(CassandraChoice.none(), configuration)).isEmpty();
  }
}
