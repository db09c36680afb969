package io.tallystick.persistence.journal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.typesafe.config.ConfigFactory;
import io.tallystick.persistence.entity.EntityHost;
import io.tallystick.system.SharedCassandra;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * With two of three replicas missing, Cassandra's refusal names the level of each request. For a
 * serial level it names the matching quorum, so the cases mix a local level with a global one.
 */
@Tag("recovery")
class ConsistencyLevelsTest {
  @ParameterizedTest
  @CsvSource({"LOCAL_QUORUM, SERIAL, QUORUM", "QUORUM, LOCAL_SERIAL, LOCAL_QUORUM"})
  void requestsReachCassandraWithTheConfiguredLevels(String quorum, String serial, String paxos) {
    JournalSettings settings =
        SharedCassandra.keyspace()
            .journalSettings()
            .withReplication("{'class': 'NetworkTopologyStrategy', 'datacenter1': 3}")
            .withOverrides(
                ConfigFactory.parseMap(Map.of("consistency", quorum, "serial-consistency", serial))
                    .atPath("datastax-java-driver.basic.request"));
    try (CqlSession session = JournalSessions.open(settings);
        EntityHost entities = new EntityHost(() -> settings)) {
      JournalSchema.createSettlement(session, settings);
      HistoryTable histories = new HistoryTable(session, settings.keyspace());
      HistoryRow row = new HistoryRow("main", 1, UUID.randomUUID(), 0, new byte[32]);

      assertLevel(paxos, () -> histories.rows("main"));
      assertLevel(paxos, () -> histories.insertIfAbsent(row));
      assertLevel(paxos, () -> new WriterTable(session, settings.keyspace()).find("journal"));
      assertLevel(paxos, () -> entities.open("account").toCompletableFuture().join());
      assertLevel(quorum, () -> entities.read("account").toCompletableFuture().join());
    }
  }

  private static void assertLevel(String level, Runnable request) {
    assertThatThrownBy(request::run).hasStackTraceContaining("at consistency " + level);
  }
}
