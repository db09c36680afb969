package io.tallystick.storage.folder;

import io.tallystick.batch.SealState;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerCheckpoint;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.PageSink;
import io.tallystick.ledger.PageSource;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.persistence.checkpoint.CheckpointReader;
import io.tallystick.persistence.checkpoint.CheckpointStore;
import io.tallystick.persistence.checkpoint.CheckpointWriter;
import io.tallystick.persistence.checkpoint.SectionSpec;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FreeSpace;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.checkpoint.CheckpointState;
import io.tallystick.pipeline.checkpoint.CheckpointTarget;
import io.tallystick.pipeline.error.RingError;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the ledger's checkpoints in the data folder. Besides the ledger's pages, each
 * contains three small parts: {@code ledger-meta} (sizes of its sections), {@code chain} (end of
 * the history, and Merkle frontier) and {@code order} (little-endian: log index u64, log term u64,
 * 1 if the journal unit is open u64).
 */
public final class Checkpoints implements CheckpointTarget {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
  private static final String LEDGER_META = "ledger-meta";
  private static final String CHAIN = "chain";
  private static final String ORDER = "order";
  private static final int ORDER_BYTES = 3 * Long.BYTES;
  private static final int PAGE_BYTES = LedgerCheckpoint.PAGE_LONGS * Long.BYTES;
  private static final int ROOM_SHARE_MORE = 4;

  /** Leaves no room for anything else; a running ledger stops growing well before. */
  private static final int HEAP_PERCENT_MAX = 90;

  private final Path folder;
  private final CheckpointStore store;
  private final long heapBytes;
  private Runnable forceSegments = () -> {};

  private Checkpoints(Path folder, CheckpointStore store, long heapBytes) {
    this.folder = folder;
    this.store = store;
    this.heapBytes = heapBytes;
  }

  public static Checkpoints open(Path folder) {
    return open(folder, Runtime.getRuntime().maxMemory());
  }

  static Checkpoints open(Path folder, long heapBytes) {
    return new Checkpoints(folder, CheckpointStore.open(folder, FileAccess.standard()), heapBytes);
  }

  /**
   * Sets the action that makes all local files durable, which must precede every new checkpoint.
   */
  public void forceSegmentsWith(Runnable newForceSegments) {
    this.forceSegments = newForceSegments;
  }

  /** Height of the newest checkpoint, intact or not; 0 if there is none. */
  long newestHeight() {
    List<Long> heights = store.heights();
    return heights.isEmpty() ? 0 : heights.get(0);
  }

  /** The ledger from the newest intact checkpoint; empty if there is none. */
  public Optional<RecoveredLedger> restore(TransferLookup lookup) {
    CheckpointStore.Found found = store.newest();
    for (CheckpointStore.Bad bad : found.bad()) {
      LOG.warn(
          "the checkpoint of height {} is damaged and was set aside: {}",
          bad.height(),
          bad.reason());
    }
    if (found.reader().isEmpty()) {
      return Optional.empty();
    }
    try (CheckpointReader reader = found.reader().get()) {
      requireHeap(LedgerCheckpoint.pagesOf(reader.blob(LEDGER_META)));
      byte[] chain = reader.blob(CHAIN);
      ByteBuffer order = ByteBuffer.wrap(reader.blob(ORDER)).order(ByteOrder.LITTLE_ENDIAN);
      long logIndex = order.getLong();
      order.getLong();
      boolean unitOpen = order.getLong() == 1;
      return Optional.of(
          new RecoveredLedger(
              Ledger.restore(LedgerLimits.defaults(), lookup, new ReaderPages(reader)),
              SealState.decode(chain, 0, chain.length),
              logIndex,
              unitOpen));
    }
  }

  /** Otherwise the JVM would exit without naming the cause. */
  private void requireHeap(long[] pages) {
    long bytes = LongStream.of(pages).sum() * PAGE_BYTES;
    if (bytes > heapBytes / 100 * HEAP_PERCENT_MAX) {
      throw RingError.LEDGER_HEAP_FULL.error(
          "the accounts and holds in "
              + folder
              + " use "
              + (bytes >> 20)
              + " MiB, too much for a heap of "
              + (heapBytes >> 20)
              + " MiB; set TALLYSTICK_JAVA_OPTS=-Xmx"
              + (((2 * bytes) >> 30) + 1)
              + "g, or the heap of the other ledger nodes");
    }
  }

  /** Supplies a checkpoint's pages to the ledger. */
  private record ReaderPages(CheckpointReader reader) implements PageSource {
    @Override
    public byte[] meta() {
      return reader.blob(LEDGER_META);
    }

    @Override
    public void pages(PageSink sink) {
      long[] words = new long[LedgerCheckpoint.PAGE_LONGS];
      reader.pages(
          (section, page, bytes) -> {
            bytes.asLongBuffer().get(words);
            sink.page(section, page, words, 0, words.length);
          });
    }
  }

  /** Includes a margin for transfers that settle while the checkpoint is written. */
  @Override
  public boolean hasRoom(long bytes) {
    return FreeSpace.usableBytes(folder) >= bytes + bytes / ROOM_SHARE_MORE;
  }

  @Override
  public Writing begin(long height) {
    return new FileWriting(height);
  }

  private final class FileWriting implements Writing {
    private final long height;
    private CheckpointWriter writer;

    FileWriting(long height) {
      this.height = height;
    }

    @Override
    public void sections(long[] pages) {
      List<SectionSpec> sections = new ArrayList<>();
      for (int i = 0; i < pages.length; i++) {
        sections.add(new SectionSpec("ledger-" + i, PAGE_BYTES, pages[i]));
      }
      writer = store.begin(height, sections);
    }

    @Override
    public PageSink pages() {
      return (section, page, source, offset, longs) ->
          writer.page(section, (int) page, source, offset, longs);
    }

    @Override
    public void commit(CheckpointState state) {
      forceSegments.run();
      ByteBuffer order = ByteBuffer.allocate(ORDER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      order.putLong(state.logIndex()).putLong(state.logTerm()).putLong(state.unitOpen() ? 1 : 0);
      writer.blob(LEDGER_META, state.ledgerMeta());
      writer.blob(CHAIN, state.chain().encode());
      writer.blob(ORDER, order.array());
      writer.commit();
    }

    @Override
    public void abort() {
      if (writer != null) {
        writer.abort();
      }
    }
  }
}
