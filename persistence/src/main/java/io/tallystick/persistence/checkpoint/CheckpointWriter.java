package io.tallystick.persistence.checkpoint;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.AppendedFile;
import io.tallystick.persistence.file.ChannelWriter;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.zip.CRC32C;

/**
 * Writes one checkpoint. One thread passes in each page once, in any order. Consecutive pages form
 * runs, which a separate thread writes.
 *
 * <p>The number of runs is fixed; while none is free, {@link #page} waits.
 */
public final class CheckpointWriter implements AutoCloseable {
  /** Maximum memory for pages waiting to be written, off the heap, in bytes. */
  public static final int QUEUE_BYTES_MAX = 1 << 23;

  private static final long FORCE_EVERY_BYTES = 16L << 20;

  private final CheckpointStore store;
  private final CheckpointLayout layout;
  private final PagePositions positions;
  private final Path file;
  private final AppendedFile channel;
  private final int runBytes;
  private final int runsMax;
  private final BlockingQueue<PageRun> free;
  private final BlockingQueue<PageRun> filled;
  private final SortedMap<String, byte[]> blobs = new TreeMap<>();
  private final PageRun end = new PageRun(0);
  private final Thread thread;
  private PageRun run;
  private int runs;
  private long nextPosition = CheckpointLayout.HEAD_BYTES;
  private boolean ended;
  private boolean closed;
  private volatile TallystickException failure;

  CheckpointWriter(
      CheckpointStore store, Path file, FileAccess files, long height, List<SectionSpec> sections) {
    this.store = store;
    this.file = file;
    this.layout = new CheckpointLayout(height, sections);
    this.positions = new PagePositions(sections);
    int largest = sections.stream().mapToInt(SectionSpec::pageBytes).max().orElse(0);
    this.runBytes = PageRun.bytesFor(largest);
    this.runsMax = Math.max(2, QUEUE_BYTES_MAX / runBytes);
    this.free = new ArrayBlockingQueue<>(runsMax);
    this.filled = new ArrayBlockingQueue<>(runsMax + 1);
    try {
      files.delete(file);
      this.channel = AppendedFile.open(files, file);
    } catch (IOException e) {
      throw StorageFailure.writing(file, e);
    }
    this.thread = new Thread(this::writeRuns, "checkpoint-" + height);
    thread.setDaemon(true);
    thread.start();
  }

  public long height() {
    return layout.height();
  }

  /** Adds a page, padded with zeros; waits while no run is free. */
  public void page(int section, int page, byte[] source, int offset, int length) {
    begin(section, page, length).put(source, offset, length);
    finish();
  }

  /** Adds a page of 64-bit numbers, little-endian; waits while no run is free. */
  public void page(int section, int page, long[] source, int offset, int length) {
    begin(section, page, (long) length * Long.BYTES).put(source, offset, length);
    finish();
  }

  private PageRun begin(int section, int page, long bytes) {
    int pageBytes = layout.sections().get(section).pageBytes();
    Checks.inRange(bytes, 0, pageBytes, "bytes of a page");
    checkFailure();
    if (run != null && !run.fits(pageBytes)) {
      handOver();
    }
    if (run == null) {
      run = free();
      run.begin(nextPosition);
    }
    positions.place(section, page, nextPosition);
    nextPosition += pageBytes;
    run.page(section, page, pageBytes);
    return run;
  }

  private void finish() {
    run.endPage();
    if (positions.missing() == 0) {
      handOver();
    }
  }

  private void handOver() {
    // Never full: its capacity exceeds the number of runs.
    filled.add(run);
    run = null;
  }

  private PageRun free() {
    PageRun at = free.poll();
    if (at != null) {
      return at;
    }
    if (runs < runsMax) {
      runs++;
      return new PageRun(runBytes);
    }
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return free.take();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Adds a small named part. */
  public void blob(String name, byte[] bytes) {
    Checks.that(blobs.put(name, bytes.clone()) == null, "a blob is added only once: " + name);
  }

  private void writeRuns() {
    long unforced = 0;
    while (true) {
      PageRun next = takeFilled();
      if (next == end) {
        return;
      }
      if (failure == null) {
        try {
          unforced += next.writeTo(channel, positions);
          // In small portions, so that the ordering log's fsyncs never wait for a whole
          // checkpoint.
          if (unforced >= FORCE_EVERY_BYTES) {
            channel.force();
            unforced = 0;
          }
        } catch (IOException | RuntimeException | Error e) {
          failure = StorageFailure.writing(file, e);
        }
      }
      free.add(next);
    }
  }

  private PageRun takeFilled() {
    while (true) {
      try {
        return filled.take();
      } catch (InterruptedException e) {
        failure = PersistenceError.WRITE_INTERRUPTED.error("Writing " + file + " was interrupted");
      }
    }
  }

  /**
   * Completes the checkpoint, which is durable and in place on return, and removes all others but
   * the newest. Call only when every segment family is durable up to its height.
   */
  public void commit() {
    Checks.equal(positions.missing(), 0, "missing pages");
    Checks.equal(nextPosition, layout.pagesEnd(), "end of the pages");
    endThread();
    checkFailure();
    ChannelWriter writer = new ChannelWriter(1 << 16);
    try {
      CRC32C tablesCrc = new CRC32C();
      for (int section = 0; section < layout.sections().size(); section++) {
        byte[] table = positions.encode(section);
        tablesCrc.update(table);
        channel.write(writer, layout.tablePosition(section), table, 0, table.length);
      }
      byte[] blobBytes = CheckpointLayout.encodeBlobs(blobs);
      channel.write(writer, layout.blobsPosition(), blobBytes, 0, blobBytes.length);
      byte[] head = layout.encodeHead((int) tablesCrc.getValue(), blobBytes);
      channel.write(writer, 0, head, 0, head.length);
      channel.force();
      close(channel);
    } catch (IOException e) {
      throw StorageFailure.writing(file, e);
    }
    store.putInPlace(file, layout.height());
  }

  private void close(AppendedFile open) throws IOException {
    closed = true;
    open.close();
  }

  /** Discards an uncommitted checkpoint. */
  public void abort() {
    endThread();
    try {
      close(channel);
    } catch (IOException e) {
      throw StorageFailure.writing(file, e);
    } finally {
      store.discard(file);
    }
  }

  private void endThread() {
    if (ended) {
      return;
    }
    ended = true;
    filled.add(end);
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void checkFailure() {
    TallystickException known = failure;
    if (known != null) {
      throw TallystickException.of(
          known.kind(), known.code(), "Checkpoint not written: " + known.getMessage(), known);
    }
  }

  /** Discards the checkpoint unless it was committed. */
  @Override
  public void close() {
    if (!closed) {
      abort();
    }
  }
}
