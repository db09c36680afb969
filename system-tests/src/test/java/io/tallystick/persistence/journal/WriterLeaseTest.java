package io.tallystick.persistence.journal;

import static io.tallystick.persistence.journal.TestJournal.group;
import static io.tallystick.persistence.journal.TestJournal.journalled;
import static io.tallystick.persistence.journal.TestJournal.patiently;
import static io.tallystick.persistence.journal.TestJournal.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several nodes compete for one journal. */
@Tag("recovery")
class WriterLeaseTest {
  private static final WriterPlace ORIGINAL = new WriterPlace("here:/data/original", true);
  private static final WriterPlace COPY = new WriterPlace("here:/data/copy", true);

  private static List<JournalUnit> units(MadeHistory history, long last) {
    return LongStream.rangeClosed(1, last).mapToObj(history::unit).toList();
  }

  /** Neither knows the other by its place: only what they have settled decides. */
  @Test
  void ofTwoHistoriesThatPartOneIsJournalledWholeAndTheOtherStopsBeforeItWrites() throws Exception {
    HistoryRow history = group("claim-copies");
    MadeHistory local = new MadeHistory(history, 200, 10);
    MadeHistory parted = new MadeHistory(history, 200, 10, 10 * MadeHistory.BATCHES_PER_UNIT);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter original = journal.writer(history, local);
      patiently().until(journalled(original, 10));
      JournalWriter copy = journal.writer(history, parted);
      patiently().until(journalled(copy, 10));
      parted.closeUnits(12);
      copy.poke();
      patiently().until(journalled(copy, 12));
      local.closeUnits(11);
      original.poke();
      patiently().until(stopped(original, "journal_ahead"));
      assertThat(journal.read(history, 0)).isEqualTo(units(parted, 12));

      local.closeUnits(20);
      JournalWriter again = journal.writer(history, local);
      patiently().until(stopped(again, "journal_differs"));
      parted.closeUnits(15);
      copy.poke();
      patiently().until(journalled(copy, 15));
      assertThat(journal.read(history, 0)).isEqualTo(units(parted, 15));
    }
  }

  @Test
  void aCopyBesideARunningNodeStopsAndNamesBothEvenWhileNothingIsSettled() throws Exception {
    HistoryRow history = group("claim-in-use");
    MadeHistory local = new MadeHistory(history, 200, 10);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter original = journal.writer(history, local, ORIGINAL);
      patiently().until(journalled(original, 10));
      JournalWriter copy = journal.writer(history, new MadeHistory(history, 200, 12, 10 * 3), COPY);
      patiently().until(stopped(copy, "journal_in_use"));
      assertThat(copy.status().text()).contains(ORIGINAL.text(), COPY.text());
      local.closeUnits(15);
      original.poke();
      patiently().until(journalled(original, 15));
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 15));
    }
  }

  @Test
  void aNodeThatStartsAgainOnItsFolderDoesNotWaitAndOneOnAMovedFolderGoesOnAfterASilence()
      throws Exception {
    HistoryRow history = group("claim-again");
    MadeHistory local = new MadeHistory(history, 200, 10);
    try (TestJournal journal = new TestJournal()) {
      // Closing leaves the same row in the journal as kill -9.
      JournalWriter killed = journal.writer(history, local, ORIGINAL);
      patiently().until(journalled(killed, 10));
      killed.close();
      JournalWriter again = journal.writer(history, local, ORIGINAL);
      patiently().until(journalled(again, 10));
      assertThat(journal.statuses).extracting(JournalStatus::code).containsOnly("");
      again.close();
      local.closeUnits(12);
      JournalWriter moved = journal.writer(history, local, COPY);
      patiently().until(journalled(moved, 12));
      assertThat(journal.statuses)
          .extracting(JournalStatus::code)
          .contains("journal_written_elsewhere");
      moved.close();
      MadeHistory other = new MadeHistory(history, 200, 12, 11 * 3);
      WriterLease.awaitFree(journal.session, journal.settings, history, ORIGINAL);
      JournalWriter parted = journal.writer(history, other, ORIGINAL);
      patiently().until(stopped(parted, "journal_differs"));
      assertThat(parted.status().text()).contains(ORIGINAL.text(), COPY.text());
    }
  }

  /** The old leader may learn late that it was deposed. */
  @Test
  void aNewLeaderOfAGroupTakesOverAtOnceFromOneThatStillWritesTheSame() throws Exception {
    HistoryRow history = group("claim-leaders");
    MadeHistory local = new MadeHistory(history, 200, 10);
    try (TestJournal journal = new TestJournal()) {
      JournalWriter old = journal.writer(history, local);
      patiently().until(journalled(old, 10));
      JournalWriter leader = journal.writer(history, local);
      patiently().until(journalled(leader, 10));
      // The old leader may have noticed by now; the new one never waits.
      assertThat(journal.statusesOf(leader)).extracting(JournalStatus::code).containsOnly("");
      local.closeUnits(30);
      old.poke();
      leader.poke();
      patiently().until(journalled(leader, 30));
      patiently().until(() -> old.status().code().equals("journal_written_elsewhere"));
      old.close();
      local.closeUnits(40);
      leader.poke();
      patiently().until(journalled(leader, 40));
      assertThat(journal.read(history, 0)).isEqualTo(units(local, 40));
    }
  }

  /**
   * A leader that was deposed during a pause reads the journal before it learns of the new leader.
   */
  @Test
  void whoeverIsBehindTheLeaderThatJournalsNowLeavesTheJournalToItAndDoesNotStop()
      throws Exception {
    HistoryRow history = group("claim-behind");
    MadeHistory local = new MadeHistory(history, 200, 10);
    MadeHistory shorter = new MadeHistory(history, 200, 5);
    UnitSource behind =
        new UnitSource() {
          @Override
          public Optional<JournalUnit> unitAfter(long lastHeight, long nextUnitNumber) {
            return shorter.unitAfter(lastHeight, nextUnitNumber);
          }

          @Override
          public Optional<byte[]> hashAt(long height) {
            return shorter.hashAt(height);
          }

          @Override
          public boolean isUnsettled(long height) {
            return false;
          }
        };
    try (TestJournal journal = new TestJournal()) {
      JournalWriter leader = journal.writer(history, local);
      patiently().until(journalled(leader, 10));
      JournalWriter deposed = journal.writer(history, behind);
      patiently().until(() -> deposed.status().code().equals("journal_written_elsewhere"));
      local.closeUnits(12);
      leader.poke();
      patiently().until(journalled(leader, 12));
      deposed.close();
      assertThat(journal.statuses)
          .extracting(JournalStatus::state)
          .doesNotContain(JournalStatus.State.STOPPED);
    }
  }
}
