package io.tallystick.storage.journal;

import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.JournalCursor;
import io.tallystick.persistence.journal.JournalReader;
import io.tallystick.persistence.journal.JournalUnit;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * Reads the history from Cassandra: epochs in order, each up to the height at which the next one
 * starts.
 */
public final class JournalBatchSource implements SealedBatchSource {
  private final JournalReader reader;
  private final List<HistoryRow> histories;
  private final ArrayDeque<ByteBuffer> batches = new ArrayDeque<>();
  private final long firstHeight;
  private int epoch = -1;
  private JournalCursor units;
  private long unit;
  private long placeOffset;
  private long height;

  /**
   * @param firstHeight of the first batch to return
   */
  public JournalBatchSource(JournalReader reader, List<HistoryRow> histories, long firstHeight) {
    this.firstHeight = firstHeight;
    this.reader = reader;
    this.histories = histories;
  }

  @Override
  public Optional<SourcedBatch> next() {
    while (batches.isEmpty() || height >= endOfEpoch()) {
      if (!advance()) {
        return Optional.empty();
      }
    }
    ByteBuffer batch = batches.poll();
    byte[] bytes = new byte[batch.remaining()];
    batch.get(bytes);
    height++;
    SourcedBatch sourced = new SourcedBatch(bytes, 0, bytes.length, place(unit), placeOffset);
    placeOffset += JournalUnit.LENGTH_BYTES + (long) bytes.length;
    return Optional.of(sourced);
  }

  /** The height at which the next epoch starts. */
  private long endOfEpoch() {
    return epoch >= 0 && epoch + 1 < histories.size()
        ? histories.get(epoch + 1).restoredHeight()
        : Long.MAX_VALUE;
  }

  /** Moves to the next unit or epoch; returns false at the end. */
  private boolean advance() {
    batches.clear();
    while (units == null || height >= endOfEpoch() || !units.hasNext()) {
      if (epoch + 1 >= histories.size()) {
        return false;
      }
      epoch++;
      HistoryRow history = histories.get(epoch);
      height = Math.max(history.restoredHeight(), firstHeight - 1);
      units = reader.open(history, height + 1);
    }
    JournalUnit next = units.next();
    unit = next.number();
    placeOffset = JournalUnit.LENGTH_BYTES;
    next.batches().stream()
        .skip(Math.max(0, firstHeight - next.firstHeight()))
        .forEach(batches::add);
    return true;
  }

  /** The journal unit of the last batch returned. */
  public String placeOfLast() {
    return place(unit);
  }

  private String place(long number) {
    return histories.get(epoch).persistenceId() + ", unit " + number;
  }

  @Override
  public String place() {
    if (units == null) {
      return "the journal's start";
    }
    return place(batches.isEmpty() ? units.dueUnit() : unit);
  }

  @Override
  public long placeOffset() {
    return batches.isEmpty() ? 0 : placeOffset;
  }
}
