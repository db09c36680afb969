package io.tallystick.persistence.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches of earlier epochs that are missing in Cassandra. After a rebuild, the local
 * segments contain them, but a new Cassandra does not. Without them it would only have the end of
 * the history, from which no rebuild could start.
 */
final class EarlierEpochs {
  private static final Logger LOG = LoggerFactory.getLogger(EarlierEpochs.class);

  private final HistoryTable histories;
  private final JournalReader reader;
  private final MessagesTable table;
  private final UnitSource source;
  private final WriterLease lease;
  private final Consumer<String> progress;
  private long beatAt = System.nanoTime();

  /**
   * @param lease must be held; it is renewed from time to time
   * @param progress receives a text for the journal's status after each unit
   */
  EarlierEpochs(
      CqlSession session,
      String keyspace,
      UnitSource source,
      WriterLease lease,
      Consumer<String> progress) {
    this.progress = progress;
    this.histories = new HistoryTable(session, keyspace);
    this.reader = new JournalReader(session, keyspace);
    this.table = new MessagesTable(session, keyspace);
    this.source = source;
    this.lease = lease;
  }

  /** Writes what is missing before an epoch; nothing if it is a group's first. */
  void complete(HistoryRow own) throws InterruptedException {
    List<HistoryRow> epochs = source.epochsBefore(own);
    for (int i = 0; i < epochs.size(); i++) {
      HistoryRow next = i + 1 < epochs.size() ? epochs.get(i + 1) : own;
      complete(epochs.get(i), next.restoredHeight());
    }
  }

  private void complete(HistoryRow epoch, long end) throws InterruptedException {
    Optional<JournalUnit> last = reader.last(epoch);
    long height = last.map(JournalUnit::lastHeight).orElse(epoch.restoredHeight());
    long number = last.map(JournalUnit::number).orElse(0L);
    if (height >= end || !histories.insertIfAbsent(epoch) || !isLocal(last)) {
      // If Cassandra has something different for that epoch, verify reports it.
      return;
    }
    LOG.warn(
        "Heights {} … {} of {} are missing in Cassandra; writing them from the local segments",
        height + 1,
        end,
        epoch);
    while (height < end) {
      number++;
      JournalUnit unit = JournalRepair.required(number, source.unitAfter(height, number));
      table.insert(epoch.persistenceId(), unit);
      height = unit.lastHeight();
      progress.accept("writing the recovered history, height " + height + " of " + end);
      goOn();
    }
  }

  private boolean isLocal(Optional<JournalUnit> last) {
    return last.isEmpty()
        || source
            .hashAt(last.get().lastHeight())
            .filter(hash -> Arrays.equals(hash, last.get().lastHash()))
            .isPresent();
  }

  private void goOn() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("The journal's writer is closing");
    }
    if (System.nanoTime() - beatAt > TimeUnit.MILLISECONDS.toNanos(lease.beatMs())) {
      lease.beat();
      beatAt = System.nanoTime();
    }
  }
}
