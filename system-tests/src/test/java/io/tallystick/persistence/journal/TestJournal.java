package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.typesafe.config.ConfigFactory;
import io.tallystick.system.SharedCassandra;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A keyspace shared by all tests, which use different group names, with shorter timeouts. */
final class TestJournal implements AutoCloseable {
  private static final String OVERRIDES =
      """
      datastax-java-driver.basic.request.timeout = 3 seconds
      datastax-java-driver.advanced.connection.init-query-timeout = 3 seconds
      datastax-java-driver.advanced.heartbeat { interval = 2 seconds, timeout = 2 seconds }
      settlement-journal.journal.circuit-breaker.call-timeout = 5 s
      settlement-journal.snapshot.circuit-breaker.call-timeout = 5 s
      """;

  /** Much longer than a write takes on a busy machine. */
  private static final long BEAT_MS = 1_500;

  final JournalSettings settings;
  final CqlSession session;
  final List<JournalStatus> statuses = Collections.synchronizedList(new ArrayList<>());
  private final Map<JournalWriter, List<JournalStatus>> byWriter = new ConcurrentHashMap<>();
  private final List<AutoCloseable> open = new ArrayList<>();

  TestJournal() {
    this(SharedCassandra.contactPoint(), 50);
  }

  TestJournal(InetSocketAddress contactPoint, int snapshotEveryUnits) {
    settings =
        JournalSettings.at(List.of("127.0.0.1:" + contactPoint.getPort()))
            .withKeyspaces("tallystick_test", "tallystick_test_entities")
            .withSnapshotEveryUnits(snapshotEveryUnits)
            .withOverrides(ConfigFactory.parseString(OVERRIDES))
            .withBeatMs(BEAT_MS);
    // The test's own queries may take longer if the machine stalls.
    session =
        JournalSessions.open(
            settings.withOverrides(
                ConfigFactory.parseString("datastax-java-driver.basic.request.timeout = 60 seconds")
                    .withFallback(ConfigFactory.parseString(OVERRIDES))));
    JournalSchema.createSettlement(session, settings);
  }

  static HistoryRow group(String name) {
    return HistoryRow.first(
        name, UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
  }

  JournalWriter writer(HistoryRow history, UnitSource source) {
    return writer(settings, history, source);
  }

  JournalWriter writer(JournalSettings changed, HistoryRow history, UnitSource source) {
    return writer(changed, history, source, new WriterPlace("test", false));
  }

  JournalWriter writer(HistoryRow history, UnitSource source, WriterPlace place) {
    return writer(settings, history, source, place);
  }

  private JournalWriter writer(
      JournalSettings changed, HistoryRow history, UnitSource source, WriterPlace place) {
    List<JournalStatus> own = new CopyOnWriteArrayList<>();
    JournalWriter writer =
        JournalWriter.start(
            changed,
            history,
            source,
            place,
            status -> {
              statuses.add(status);
              own.add(status);
            });
    byWriter.put(writer, own);
    open.add(writer);
    return writer;
  }

  /** The statuses of one writer, in order. */
  List<JournalStatus> statusesOf(JournalWriter writer) {
    return byWriter.get(writer);
  }

  MessagesTable table() {
    return new MessagesTable(session, settings.keyspace());
  }

  HistoryTable history() {
    return new HistoryTable(session, settings.keyspace());
  }

  List<JournalUnit> read(HistoryRow history, long fromHeight) {
    List<JournalUnit> units = new ArrayList<>();
    new JournalReader(session, settings.keyspace())
        .open(history, fromHeight)
        .forEachRemaining(units::add);
    return units;
  }

  static ConditionFactory patiently() {
    return within(180);
  }

  static ConditionFactory within(long seconds) {
    return Awaitility.await()
        .atMost(Duration.ofSeconds(seconds))
        .pollInterval(Duration.ofMillis(50));
  }

  static Callable<Boolean> journalled(JournalWriter writer, long unit) {
    return () ->
        writer.status().state() == JournalStatus.State.UP
            && writer.status().journalledUnit() == unit;
  }

  static Callable<Boolean> stopped(JournalWriter writer, String code) {
    return () ->
        writer.status().state() == JournalStatus.State.STOPPED
            && writer.status().code().equals(code);
  }

  void delete(HistoryRow history, long firstUnit, long lastUnit) {
    for (long number = firstUnit; number <= lastUnit; number++) {
      session.execute(
          "DELETE FROM "
              + settings.keyspace()
              + ".messages WHERE persistence_id = ? AND partition_nr = ? AND sequence_nr = ?",
          history.persistenceId(),
          MessagesTable.partitionOf(number),
          number);
    }
  }

  void deleteSnapshots(HistoryRow history) {
    session.execute(
        "DELETE FROM " + settings.keyspace() + ".snapshots WHERE persistence_id = ?",
        history.persistenceId());
  }

  @Override
  public void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
    session.close();
  }
}
