package io.tallystick.persistence.journal;

import static io.tallystick.persistence.journal.TestJournal.group;
import static io.tallystick.persistence.journal.TestJournal.journalled;
import static io.tallystick.persistence.journal.TestJournal.patiently;
import static io.tallystick.persistence.journal.TestJournal.stopped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.TcpProxy;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal writer while Cassandra is available. */
@Tag("recovery")
class JournalWriterTest {
  @TempDir Path folder;

  @Test
  void unitsAreJournalledInOrderAndReadBackFromAnyHeightAlsoAfterARestart() throws Exception {
    HistoryRow history = group("in-order");
    MadeHistory local = new MadeHistory(history, 300, 130);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter first = journal.writer(history, local);
      patiently().until(journalled(first, 130));
      local.closeUnits(255);
      first.poke();
      patiently().until(journalled(first, 255));
      assertThat(first.status().journalledHeight()).isEqualTo(local.lastHeight());
      first.close();
      assertThat(first.status().state()).isEqualTo(JournalStatus.State.CLOSED);

      local.closeUnits(310);
      JournalWriter second = journal.writer(history, local);
      patiently().until(journalled(second, 310));

      List<JournalUnit> expected = LongStream.rangeClosed(1, 310).mapToObj(local::unit).toList();
      assertThat(journal.read(history, 0)).isEqualTo(expected);
      for (long height : new long[] {1, 2, 299, 300, 301, 302, 600, 601, 930}) {
        int unit = (int) ((height - 1) / MadeHistory.BATCHES_PER_UNIT);
        assertThat(journal.read(history, height)).isEqualTo(expected.subList(unit, 310));
      }
      assertThat(journal.read(history, 931)).isEmpty();
      assertThat(new JournalReader(journal.session, journal.settings.keyspace()).last(history))
          .contains(local.unit(310));
    }
  }

  /** More than one write, and more than one page of a read, can hold. */
  @Test
  void unitsOfAMegabyteAreWrittenRecoveredAndReadBack() throws Exception {
    HistoryRow history = group("large");
    MadeHistory local = new MadeHistory(history, 349_000, 30);
    try (TestJournal journal = new TestJournal(SharedCassandra.contactPoint(), 10_000)) {
      JournalWriter writer = journal.writer(history, local);
      patiently().until(journalled(writer, 30));
      writer.close();
      new JournalRepair(journal.table(), local, history).run();
      patiently().until(journalled(journal.writer(history, local), 30));
      assertThat(journal.read(history, 0))
          .isEqualTo(LongStream.rangeClosed(1, 30).mapToObj(local::unit).toList());
    }
  }

  @Test
  void aWriterThatCannotReadTheLocalFilesNowTriesAgain() {
    assertTriesAgain(
        () -> {
          throw StorageFailure.reading(
              folder, new FileSystemException("records", null, "Too many open files"));
        },
        JournalStatus.State.STARTING);
  }

  private static void assertTriesAgain(Supplier<JournalSettings> fails, JournalStatus.State then) {
    AtomicInteger tries = new AtomicInteger();
    HistoryRow history = group("tries");
    try (JournalWriter writer =
        JournalWriter.start(
            () -> {
              tries.incrementAndGet();
              return fails.get();
            },
            Optional.empty(),
            history,
            new MadeHistory(history, 100, 1),
            new WriterPlace("here", true),
            status -> {})) {
      patiently().until(() -> tries.get() > 1);
      assertThat(writer.status().state()).isEqualTo(then);
    }
  }

  @Test
  void anIdleWriterSleepsUntilItIsPoked() throws Exception {
    HistoryRow history = group("idle");
    MadeHistory local = new MadeHistory(history, 100, 1);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(history, local);
      patiently().until(journalled(writer, 1));
      AtomicLong before = new AtomicLong();
      patiently()
          .during(Duration.ofMillis(2 * JournalWriter.WRITE_MS_MIN))
          .until(() -> before.getAndSet(local.calls.get()) == local.calls.get());
      int calls = local.calls.get();
      local.closeUnits(2);
      org.awaitility.Awaitility.await()
          .during(java.time.Duration.ofMillis(700))
          .until(() -> local.calls.get() <= calls + 1);
      assertThat(writer.status().journalledUnit()).isEqualTo(1);
      writer.poke();
      patiently().until(journalled(writer, 2));
    }
  }

  @Test
  void unitsThatCloseOneAfterAnotherGoTogether() throws Exception {
    HistoryRow history = group("together");
    MadeHistory local = new MadeHistory(history, 100, 1);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(history, local);
      patiently().until(journalled(writer, 1));
      AtomicLong closed = new AtomicLong(1);
      long startedAt = System.nanoTime();
      patiently()
          .pollInterval(Duration.ofMillis(20))
          .until(
              () -> {
                local.closeUnits(closed.incrementAndGet());
                writer.poke();
                return closed.get() == 41;
              });
      patiently().until(journalled(writer, 41));
      long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedAt);
      long writes =
          journal.statuses.stream().mapToLong(JournalStatus::journalledUnit).distinct().count();
      assertThat(writes).isLessThan(tookMs / JournalWriter.WRITE_MS_MIN + 4);
      assertThat(journal.read(history, 0)).hasSize(41);
    }
  }

  @Test
  void aLaterEpochBeginsAtTheHeightItWasRestoredTo() throws Exception {
    HistoryRow first = group("epochs");
    MadeHistory local = new MadeHistory(first, 100, 5);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(first, local);
      patiently().until(journalled(writer, 5));
      writer.close();
      JournalUnit restored = local.unit(3);
      HistoryRow second =
          new HistoryRow("epochs", 2, first.groupId(), restored.lastHeight(), restored.lastHash());
      assertThat(journal.history().insertIfAbsent(second)).isTrue();
      assertThat(journal.history().insertIfAbsent(second)).isTrue();
      MadeHistory rebuilt = new MadeHistory(second, 100, 4);
      JournalWriter next = journal.writer(second, rebuilt);
      patiently().until(journalled(next, 4));
      assertThat(journal.read(second, 0).get(0).firstHeight()).isEqualTo(restored.lastHeight() + 1);
      assertThat(journal.history().rows("epochs")).containsExactly(first, second);

      JournalReader reader = new JournalReader(journal.session, journal.settings.keyspace());
      List<JournalUnit> whole = new ArrayList<>();
      reader.openAll(journal.history().rows("epochs"), 0).forEachRemaining(whole::add);
      assertThat(whole)
          .containsExactly(
              local.unit(1),
              local.unit(2),
              local.unit(3),
              rebuilt.unit(1),
              rebuilt.unit(2),
              rebuilt.unit(3),
              rebuilt.unit(4));
      List<JournalUnit> part = new ArrayList<>();
      reader
          .openAll(journal.history().rows("epochs"), restored.lastHeight())
          .forEachRemaining(part::add);
      assertThat(part).isEqualTo(whole.subList(2, 7));
      journal.delete(first, 3, 5);
      assertThatThrownBy(
              () -> reader.openAll(journal.history().rows("epochs"), 0).forEachRemaining(part::add))
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo("journal_broken"));

      JournalWriter old = journal.writer(first, local);
      patiently().until(stopped(old, "history_newer_epoch"));
    }
  }

  /** Otherwise a rebuild from this Cassandra would fail, and only then would the gap be noticed. */
  @Test
  void whatARebuildRestoredIsJournalledOnceMoreInACassandraThatNeverHadIt() throws Exception {
    HistoryRow first = group("moved");
    MadeHistory before = new MadeHistory(first, 100, 130);
    JournalUnit restored = before.unit(130);
    HistoryRow second =
        new HistoryRow("moved", 2, first.groupId(), restored.lastHeight(), restored.lastHash());
    MadeHistory rebuilt = new MadeHistory(second, 100, 4);
    UnitSource local =
        new UnitSource() {
          @Override
          public Optional<JournalUnit> unitAfter(long lastHeight, long nextUnitNumber) {
            return lastHeight < second.restoredHeight()
                ? before.unitAfter(lastHeight, nextUnitNumber)
                : rebuilt.unitAfter(lastHeight, nextUnitNumber);
          }

          @Override
          public Optional<byte[]> hashAt(long height) {
            return height <= second.restoredHeight()
                ? before.hashAt(height)
                : rebuilt.hashAt(height);
          }

          @Override
          public List<HistoryRow> epochsBefore(HistoryRow own) {
            return List.of(first);
          }
        };
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(second, local);
      patiently().until(journalled(writer, 4));
      assertThat(journal.history().rows("moved")).containsExactly(first, second);
      List<JournalUnit> whole = new ArrayList<>();
      new JournalReader(journal.session, journal.settings.keyspace())
          .openAll(journal.history().rows("moved"), 0)
          .forEachRemaining(whole::add);
      assertThat(whole).hasSize(134).startsWith(before.unit(1)).endsWith(rebuilt.unit(4));
      writer.close();

      journal.delete(first, 90, 130);
      JournalWriter again = journal.writer(second, local);
      patiently().until(journalled(again, 4));
      assertThat(journal.read(first, 0)).as("its end was lost").hasSize(130);
    }
  }

  @Test
  void anotherGroupOfTheSameNameStopsTheWriterAndWritesNothing() throws Exception {
    HistoryRow own = group("taken");
    HistoryRow other = HistoryRow.first("taken", new UUID(1, 2));
    try (TestJournal journal = new TestJournal()) {
      assertThat(journal.history().insertIfAbsent(other)).isTrue();
      assertThat(journal.history().insertIfAbsent(own)).isFalse();
      JournalWriter writer = journal.writer(own, new MadeHistory(own, 100, 3));
      patiently().until(stopped(writer, "history_other_group"));
      assertThat(journal.history().rows("taken")).containsExactly(other);
      assertThat(journal.read(own, 0)).isEmpty();
    }
  }

  @Test
  void anEpochStartedWhileItJournalsStopsTheWriter() throws Exception {
    HistoryRow own = group("overtaken");
    MadeHistory local = new MadeHistory(own, 100, 1);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(own, local);
      patiently().until(journalled(writer, 1));
      JournalUnit restored = local.unit(1);
      journal
          .history()
          .insertIfAbsent(
              new HistoryRow(
                  "overtaken", 2, own.groupId(), restored.lastHeight(), restored.lastHash()));
      patiently()
          .until(
              () -> {
                local.closeUnits(writer.status().journalledUnit() + 1);
                writer.poke();
                return stopped(writer, "history_newer_epoch").call();
              });
    }
  }

  @Test
  void aHistoryThatDiffersFromTheJournalOrEndsBeforeItStopsTheWriter() throws Exception {
    HistoryRow history = group("differs");
    try (TestJournal journal = new TestJournal()) {
      JournalWriter writer = journal.writer(history, new MadeHistory(history, 100, 12));
      patiently().until(journalled(writer, 12));
      writer.close();
      JournalWriter shorter = journal.writer(history, new MadeHistory(history, 100, 11));
      patiently().until(stopped(shorter, "journal_ahead"));
      JournalWriter forked = journal.writer(history, new MadeHistory(history, 100, 20, 30));
      patiently().until(stopped(forked, "journal_differs"));
      assertThat(forked.status().text()).startsWith("stopped: ");
      assertThat(journal.read(history, 0)).hasSize(12);
    }
  }

  @Test
  void thePositionIsRememberedForAStartWithoutCassandra() throws Exception {
    HistoryRow history = group("remembered");
    try (TestJournal journal = new TestJournal();
        TcpProxy nobody = new TcpProxy(SharedCassandra.contactPoint())) {
      JournalSettings remembering =
          journal.settings.withPositionFile(folder.resolve("journal-position"));
      JournalWriter writer = journal.writer(remembering, history, new MadeHistory(history, 100, 7));
      patiently().until(journalled(writer, 7));
      writer.close();
      JournalSettings away =
          JournalSettings.at(nobody.address(), CassandraChild.DATACENTER)
              .withPositionFile(folder.resolve("journal-position"));
      JournalWriter later = journal.writer(away, history, new MadeHistory(history, 100, 7));
      patiently().until(() -> later.status().state() == JournalStatus.State.UNREACHABLE);
      assertThat(later.status().journalledHeight()).isEqualTo(21);
      assertThat(later.status().text()).startsWith("cassandra unreachable since ");
    }
  }

  @Test
  void aReaderStopsAtAHoleAndAtAnythingThatIsNoUnit() throws Exception {
    HistoryRow history = group("holes-read");
    MadeHistory local = new MadeHistory(history, 100, 1000);
    try (TestJournal journal = new TestJournal()) {
      MessagesTable table = journal.table();
      for (long number : new long[] {1, 2, 3, 350, 351}) {
        table.insert(history.persistenceId(), local.unit(number));
      }
      assertThatThrownBy(() -> journal.read(history, 0))
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo("journal_hole"));
      journal.delete(history, 350, 351);
      assertThat(journal.read(history, 0)).hasSize(3);
      table.insert(history.persistenceId(), local.unit(5));
      assertThatThrownBy(() -> journal.read(history, 0))
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo("journal_hole"));
    }
  }
}
