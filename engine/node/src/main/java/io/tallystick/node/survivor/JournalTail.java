package io.tallystick.node.survivor;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.store.LocalStore;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.JournalCursor;
import io.tallystick.persistence.journal.JournalReader;
import io.tallystick.persistence.journal.JournalUnit;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.restore.SegmentReplay;
import io.tallystick.restore.StoreRestorer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Optional;

/** The batches of an epoch's journal above a height. */
final class JournalTail implements SealedBatchSource {
  private final HistoryRow epoch;
  private final JournalCursor units;
  private final long afterHeight;
  private final Deque<ByteBuffer> batches = new ArrayDeque<>();
  private long unit;

  private JournalTail(JournalReader reader, HistoryRow epoch, long afterHeight) {
    this.epoch = epoch;
    this.afterHeight = afterHeight;
    this.units = reader.open(epoch, afterHeight + 1);
  }

  /**
   * Verifies, applies and stores what the journal has beyond the store's end.
   *
   * @param from the ledger at that end
   * @throws TallystickException DAMAGED if the journal is damaged or has another history; the
   *     batches before the damage are kept
   */
  static RecoveredLedger take(
      JournalReader reader,
      HistoryRow epoch,
      LocalStore store,
      RecoveredLedger from,
      VerifyProgress progress) {
    long stored = from.chain().head().height();
    reader
        .last(epoch)
        .filter(last -> last.lastHeight() <= stored)
        .filter(last -> !Arrays.equals(last.lastHash(), store.store().readHash(last.lastHeight())))
        .ifPresent(
            last -> {
              throw refused("it has another batch at height " + last.lastHeight());
            });
    VerifyPlan plan =
        VerifyPlan.from(from.chain())
            .replay(StoreRestorer.after(store.store(), store.index(), from.ledger(), from.chain()))
            .listener((height, records) -> progress.at("Cassandra", height, 0, records));
    VerifyResult result = new BatchVerifier(plan, new JournalTail(reader, epoch, stored)).verify();
    if (result.failure().isPresent()) {
      throw refused(result.failure().get().toString());
    }
    boolean unitOpen =
        SegmentReplay.unitOpenAfter(store.store(), from.chain(), result.state(), from.unitOpen());
    return new RecoveredLedger(from.ledger(), result.state(), 0, unitOpen);
  }

  private static TallystickException refused(String why) {
    return TallystickException.of(
        ErrorKind.DAMAGED,
        "journal_damaged",
        "the journal in Cassandra does not continue this folder, and no epoch was started: "
            + why
            + ". Run verify to see which of them is damaged. To continue without the rest of the journal,"
            + " use --without-cassandra, and give the new epoch an empty keyspace");
  }

  @Override
  public Optional<SourcedBatch> next() {
    if (batches.isEmpty()) {
      if (!units.hasNext()) {
        return Optional.empty();
      }
      JournalUnit next = units.next();
      unit = next.number();
      next.batches().stream()
          .skip(Math.max(0, afterHeight + 1 - next.firstHeight()))
          .forEach(batches::add);
    }
    byte[] bytes = new byte[batches.element().remaining()];
    batches.remove().get(bytes);
    return Optional.of(new SourcedBatch(bytes, 0, bytes.length, place(unit), 0));
  }

  @Override
  public String place() {
    return place(batches.isEmpty() ? units.dueUnit() : unit);
  }

  private String place(long number) {
    return epoch.persistenceId() + ", unit " + number;
  }

  @Override
  public long placeOffset() {
    return 0;
  }
}
