package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealedBatch;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.JournalUnit;
import io.tallystick.persistence.journal.JournalUnitBuilder;
import io.tallystick.persistence.journal.UnitSource;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.storage.lifecycle.NodeFutures;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Reads journal units from the local segments: consecutive batches up to the one whose header
 * closes the unit, or as many as fit into one. The node that closes a unit knows only the size of
 * its entries, and a mass expiry creates far more records than that. Not thread-safe.
 */
public final class SegmentUnits implements UnitSource {
  /** Timeout for the group's settled position, s; a barrier completes long before. */
  private static final long BARRIER_S_MAX = 8;

  private final SealedBatchStore store;
  private final Supplier<? extends CompletionStage<?>> sealedBarrier;
  private final BatchCursor cursor;
  private final long restoredHeight;

  /**
   * @param sealedBarrier completes once the segments contain everything that the group has settled
   *     so far
   */
  public SegmentUnits(
      SealedBatchStore store, Supplier<? extends CompletionStage<?>> sealedBarrier) {
    this(store, sealedBarrier, 0);
  }

  /**
   * @param restoredHeight the last height before this node's epoch. A restore may end an epoch
   *     within a unit, which then ends there
   */
  public SegmentUnits(
      SealedBatchStore store,
      Supplier<? extends CompletionStage<?>> sealedBarrier,
      long restoredHeight) {
    this.restoredHeight = restoredHeight;
    this.store = store;
    this.sealedBarrier = sealedBarrier;
    this.cursor = store.cursor(1);
  }

  @Override
  public Optional<JournalUnit> unitAfter(long lastHeight, long nextUnitNumber) {
    return extentFrom(lastHeight + 1).map(extent -> read(nextUnitNumber, extent));
  }

  private record Extent(long firstHeight, long lastHeight, int payloadBytes) {}

  private JournalUnit read(long number, Extent extent) {
    JournalUnitBuilder unit = new JournalUnitBuilder(number, extent.payloadBytes());
    cursor.goTo(extent.firstHeight());
    while (cursor.next()) {
      unit.add(cursor.height(), cursor.hash(), parts(cursor));
      if (cursor.height() == extent.lastHeight()) {
        break;
      }
    }
    return unit.build();
  }

  /** The batches of the unit that starts at {@code height}; empty if it is still open. */
  private Optional<Extent> extentFrom(long height) {
    int payloadBytes = 0;
    for (long next = height; next <= store.lastHeight(); next++) {
      BatchHeader header = BatchHeader.decode(store.readHeader(next), 0);
      int bytes =
          JournalUnit.LENGTH_BYTES + SealedBatch.lengthOf(header.recordCount(), header.sideBytes());
      if (bytes > JournalUnit.PAYLOAD_BYTES_MAX - payloadBytes) {
        return Optional.of(new Extent(height, next - 1, payloadBytes));
      }
      payloadBytes += bytes;
      if (header.closesJournalUnit() || endsEpoch(header)) {
        return Optional.of(new Extent(height, next, payloadBytes));
      }
    }
    return Optional.empty();
  }

  private boolean endsEpoch(BatchHeader header) {
    long height = header.height();
    return height == restoredHeight
        || (height < restoredHeight && epochOf(height + 1) != header.epoch());
  }

  /**
   * A sealed batch consists of header, hash, records and side section
   * (docs/reference/record-layouts.md).
   */
  private static ByteBuffer[] parts(BatchCursor cursor) {
    return new ByteBuffer[] {
      ByteBuffer.wrap(cursor.header()),
      ByteBuffer.wrap(cursor.hash()),
      ByteBuffer.wrap(cursor.records(), 0, cursor.recordsBytes()),
      ByteBuffer.wrap(cursor.side(), 0, cursor.sideBytes())
    };
  }

  @Override
  public Optional<byte[]> hashAt(long height) {
    return height > store.lastHeight() ? Optional.empty() : Optional.of(store.readHash(height));
  }

  @Override
  public List<HistoryRow> epochsBefore(HistoryRow own) {
    List<HistoryRow> epochs = new ArrayList<>();
    long restored = 0;
    while (restored < own.restoredHeight()) {
      byte[] hash = restored == 0 ? new byte[JournalUnit.HASH_BYTES] : store.readHash(restored);
      long epoch = epochOf(restored + 1);
      epochs.add(new HistoryRow(own.groupName(), epoch, own.groupId(), restored, hash));
      restored = lastOf(epoch, restored + 1, own.restoredHeight());
    }
    return epochs;
  }

  /**
   * The last height of an epoch, given one of its heights: epochs never decrease along the history.
   */
  private long lastOf(long epoch, long from, long to) {
    long low = from;
    long high = to;
    while (low < high) {
      long middle = low + (high - low + 1) / 2;
      if (epochOf(middle) == epoch) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private long epochOf(long height) {
    return BatchHeader.decode(store.readHeader(height), 0).epoch();
  }

  @Override
  public boolean isUnsettled(long height) {
    try {
      NodeFutures.await(sealedBarrier.get(), BARRIER_S_MAX, "the group's settled position");
    } catch (TallystickException unknown) {
      return false;
    }
    return height > store.lastHeight();
  }
}
