package io.tallystick.persistence.journal;

import static io.tallystick.persistence.journal.TestJournal.group;
import static io.tallystick.persistence.journal.TestJournal.journalled;
import static io.tallystick.persistence.journal.TestJournal.patiently;
import static io.tallystick.persistence.journal.TestJournal.stopped;
import static io.tallystick.persistence.journal.TestJournal.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.ActorSystem;
import akka.persistence.cassandra.query.javadsl.CassandraReadJournal;
import akka.persistence.query.PersistenceQuery;
import akka.stream.javadsl.Sink;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TcpProxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Six ways in which a journal in Cassandra can fail; each test names the number of its hazard.
 * Those that stop Cassandra are in {@link JournalOutageTest}.
 */
@Tag("recovery")
class JournalHazardsTest {
  private static List<JournalUnit> units(MadeHistory local, long from, long to) {
    return LongStream.rangeClosed(from, to).mapToObj(local::unit).toList();
  }

  /** 2: a gap in the middle makes every later replay fail. */
  @Test
  void aHoleIsFilledFromTheLocalHistoryInTheFormatThatThePluginReads() throws Exception {
    HistoryRow history = group("hazard-2");
    MadeHistory local = new MadeHistory(history, 200, 240);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(history, local);
      patiently().until(journalled(writer, 240));
      writer.close();
      journal.delete(history, 88, 213);
      journal.deleteSnapshots(history);
      assertThatThrownBy(() -> journal.read(history, 0)).isInstanceOf(TallystickException.class);

      local.closeUnits(250);
      JournalWriter next = journal.writer(history, local);
      patiently().until(journalled(next, 250));
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 250));
      assertThat(readByPlugin(journal, history)).isEqualTo(units(local, 1, 250));
    }
  }

  private static List<JournalUnit> readByPlugin(TestJournal journal, HistoryRow history)
      throws Exception {
    ActorSystem system =
        ActorSystem.create("plugin-reader", JournalConfig.ownSystem(journal.settings));
    try {
      return PersistenceQuery.get(system)
          .getReadJournalFor(
              CassandraReadJournal.class, JournalConfig.SETTLEMENT_JOURNAL + ".query")
          .currentEventsByPersistenceId(history.persistenceId(), 0, Long.MAX_VALUE)
          .map(envelope -> (JournalUnit) envelope.event())
          .runWith(Sink.seq(), system)
          .toCompletableFuture()
          .get(60, TimeUnit.SECONDS);
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }

  /** 2: the same if a snapshot outlived the units before it. */
  @Test
  void unitsLostBelowASurvivingSnapshotAreFilled() throws Exception {
    HistoryRow history = group("hazard-2-tail");
    MadeHistory local = new MadeHistory(history, 200, 50);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(history, local);
      patiently().until(journalled(writer, 50));
      patiently()
          .until(
              () ->
                  journal
                          .session
                          .execute(
                              "SELECT sequence_nr FROM tallystick_test.snapshots"
                                  + " WHERE persistence_id = ?",
                              history.persistenceId())
                          .one()
                      != null);
      writer.close();
      journal.delete(history, 41, 50);
      local.closeUnits(55);
      JournalWriter next = journal.writer(history, local);
      patiently().until(journalled(next, 55));
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 55));
    }
  }

  /** 2: without the units the gap cannot be filled. */
  @Test
  void aHoleThatTheLocalHistoryCannotFillStopsTheWriter() throws Exception {
    HistoryRow history = group("hazard-2-lost");
    MadeHistory whole = new MadeHistory(history, 200, 30);
    try (TestJournal journal = new TestJournal()) {
      journal.history().insertIfAbsent(history);
      MessagesTable table = journal.table();
      for (JournalUnit unit : units(whole, 1, 30)) {
        if (unit.number() != 12) {
          table.insert(history.persistenceId(), unit);
        }
      }
      JournalWriter writer = journal.writer(history, new MadeHistory(history, 200, 5));
      patiently().until(stopped(writer, "journal_hole"));
    }
  }

  /** 3: a persist reported as failed that was written, because the response was lost. */
  @Test
  void aWriteWhoseAnswerIsLostIsReadBackAndNotRepeatedBlindly() throws Exception {
    HistoryRow history = group("hazard-3-written");
    MadeHistory local = new MadeHistory(history, 200, 10);
    try (TestJournal journal = new TestJournal();
        TcpProxy proxy = new TcpProxy(SharedCassandra.contactPoint())) {
      proxy.listen();
      TestJournal throughProxy = new TestJournal(proxy.address(), 50);
      try (throughProxy) {
        JournalWriter writer = throughProxy.writer(history, local);
        patiently().until(journalled(writer, 10));
        // Only the write of the units is that large.
        proxy.swallowAnswersToRequestsOver(2_000);
        local.closeUnits(20);
        writer.poke();
        patiently().until(() -> writer.status().state() == JournalStatus.State.UNREACHABLE);
        assertThat(writer.status().journalledUnit()).isEqualTo(10);
        assertThat(journal.table().unit(history.persistenceId(), 20)).isPresent();
        proxy.swallowAnswersToRequestsOver(Integer.MAX_VALUE);
        proxy.cut();
        local.closeUnits(25);
        writer.poke();
        patiently().until(journalled(writer, 25));
      }
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 25));
      assertThat(rows(journal, history)).isEqualTo(25);
    }
  }

  private static long rows(TestJournal journal, HistoryRow history) {
    return journal
        .session
        .execute(
            "SELECT COUNT(*) FROM tallystick_test.messages"
                + " WHERE persistence_id = ? AND partition_nr = 0",
            history.persistenceId())
        .one()
        .getLong(0);
  }

  /** 4 and 5: two writers of one id; and repeated recovery from immutable state. */
  @Test
  void equalUnitsOfTwoWritersAreOneAndUnequalOnesStopReaderAndWriter() throws Exception {
    HistoryRow history = group("hazard-4");
    MadeHistory local = new MadeHistory(history, 200, 40);
    try (TestJournal journal = new TestJournal()) {
      JournalPosition at40;
      try (PluginHost one = new PluginHost(journal.settings);
          PluginHost two = new PluginHost(journal.settings)) {
        PluginHost.Persister a = one.open(history, 1_000);
        PluginHost.Persister b = two.open(history, 1_000);
        assertThat(a.recovered().get(30, TimeUnit.SECONDS)).isEqualTo(history.start());
        assertThat(b.recovered().get(30, TimeUnit.SECONDS)).isEqualTo(history.start());
        a.write(encoded(local, 1, 30)).get(30, TimeUnit.SECONDS);
        b.write(encoded(local, 1, 20)).get(30, TimeUnit.SECONDS);
        b.write(encoded(local, 21, 40)).get(30, TimeUnit.SECONDS);
        at40 = a.write(encoded(local, 31, 40)).get(30, TimeUnit.SECONDS);
        assertThat(rows(journal, history)).isEqualTo(80);
        for (int i = 0; i < 3; i++) {
          assertThat(one.open(history, 1_000).recovered().get(30, TimeUnit.SECONDS))
              .isEqualTo(at40);
        }
      }
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 40));
      local.closeUnits(45);
      JournalWriter third = journal.writer(history, local);
      patiently().until(journalled(third, 45));
      third.close();
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 45));

      MadeHistory forked = new MadeHistory(history, 200, 45, 44 * 3);
      journal.table().insert(history.persistenceId(), forked.unit(45));
      assertThatThrownBy(() -> journal.read(history, 0))
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo("journal_differs"));
      JournalWriter fourth = journal.writer(history, local);
      patiently().until(stopped(fourth, "journal_differs"));

      mend(journal, history, 45);
      local.closeUnits(50);
      JournalWriter fifth = journal.writer(history, local);
      patiently().until(journalled(fifth, 50));
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 50));
    }
  }

  /**
   * Regardless of its age and epoch. Without a mark, a start only checks the newest units for gaps.
   */
  @Test
  void aUnitThatIsMarkedIsWrittenAnewFromTheLocalHistory() throws Exception {
    HistoryRow first = group("marked");
    MadeHistory local = new MadeHistory(first, 200, 10);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(first, local);
      patiently().until(journalled(writer, 10));
      writer.close();
      journal.session.execute(
          "INSERT INTO tallystick_test.messages"
              + " (persistence_id, partition_nr, sequence_nr, timestamp, ser_id, ser_manifest, event)"
              + " VALUES (?, 0, 4, now(), ?, ?, 0x0102)",
          first.persistenceId(),
          JournalUnitSerializer.IDENTIFIER,
          JournalUnitSerializer.MANIFEST);
      assertThatThrownBy(() -> journal.read(first, 0)).isInstanceOf(TallystickException.class);
      JournalUnit last = local.unit(10);
      HistoryRow second =
          new HistoryRow("marked", 2, first.groupId(), last.lastHeight(), last.lastHash());
      assertThat(journal.history().insertIfAbsent(second)).isTrue();
      for (long unit : new long[] {4, 999}) {
        journal.session.execute(
            "INSERT INTO tallystick_test.journal_mend (group_name, epoch, unit)"
                + " VALUES ('marked', 1, ?)",
            unit);
      }
      JournalWriter rebuilt = journal.writer(second, upTo(local, last.lastHeight()));
      patiently().until(() -> rebuilt.status().state() == JournalStatus.State.UP);
      assertThat(journal.read(first, 0)).isEqualTo(units(local, 1, 10));
      assertThat(new RepairTable(journal.session, "tallystick_test").marked(first))
          .containsExactly(999L);
    }
  }

  /** A history that ends at the end of an epoch. */
  private static UnitSource upTo(MadeHistory local, long end) {
    return new UnitSource() {
      @Override
      public Optional<JournalUnit> unitAfter(long lastHeight, long nextUnitNumber) {
        return lastHeight < end ? local.unitAfter(lastHeight, nextUnitNumber) : Optional.empty();
      }

      @Override
      public Optional<byte[]> hashAt(long height) {
        return local.hashAt(height);
      }
    };
  }

  /** Follows docs/operate/recovery.md, for a unit below 100. */
  private static void mend(TestJournal journal, HistoryRow history, long fromUnit) {
    String behind = " WHERE persistence_id = ? AND sequence_nr >= ?";
    String id = history.persistenceId();
    journal.session.execute(
        "DELETE FROM tallystick_test.messages"
            + " WHERE persistence_id = ? AND partition_nr = 0 AND sequence_nr >= ?",
        id,
        fromUnit);
    journal.session.execute("DELETE FROM tallystick_test.snapshots" + behind, id, fromUnit);
    journal.session.execute(
        "DELETE FROM tallystick_test.journal_writer WHERE persistence_id = ? IF EXISTS", id);
  }

  /**
   * 6: circuit breakers that stay open long after Cassandra has recovered; and a start without
   * Cassandra.
   */
  @Test
  void aWriterStartedWithoutCassandraJournalsEverythingSecondsAfterItComes() throws Exception {
    HistoryRow history = group("hazard-6");
    MadeHistory local = new MadeHistory(history, 200, 120);
    try (TestJournal journal = new TestJournal();
        TcpProxy proxy = new TcpProxy(SharedCassandra.contactPoint())) {
      JournalSettings throughProxy =
          JournalSettings.at(proxy.address(), CassandraChild.DATACENTER)
              .withKeyspaces(journal.settings.keyspace(), journal.settings.entityKeyspace())
              .withSnapshotEveryUnits(50)
              .withOverrides(journal.settings.overrides());
      JournalWriter writer = journal.writer(throughProxy, history, local);
      within(50).until(() -> writer.status().state() == JournalStatus.State.UNREACHABLE);
      assertThat(writer.status().journalledHeight()).isEqualTo(JournalStatus.UNKNOWN);
      proxy.listen();
      within(50).until(journalled(writer, 120));
      for (int i = 1; i <= 3; i++) {
        proxy.cut();
        local.closeUnits(120 + i * 10L);
        writer.poke();
        within(50).until(journalled(writer, 120 + i * 10L));
      }
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 1, 150));
    }
  }

  private static List<EncodedUnit> encoded(MadeHistory local, int first, int last) {
    return units(local, first, last).stream().map(EncodedUnit::of).toList();
  }
}
