package io.tallystick.ordering.log;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The next segment file, filled with zeros part by part while the current one is in use. A whole
 * file at once takes most of the disk's bandwidth, which delayed transfers by 140 ms.
 */
final class PreparedFile {
  /** Each part is durable before the next one is written. */
  static final int PART_BYTES = 1 << 20;

  private final LogFiles files;
  private final SpareFiles spares;
  private final long bytes;
  private LogFile file;
  private ByteBuffer zeros;
  private long filled;
  private boolean failed;
  private boolean ended;

  /**
   * @param bytes size of the complete file
   */
  PreparedFile(LogFiles files, SpareFiles spares, long bytes) {
    this.files = files;
    this.spares = spares;
    this.bytes = bytes;
  }

  /**
   * Fills the file up to a position. Does nothing once the file is in use or closed, or after an
   * error, since {@link #complete} starts again then.
   */
  synchronized void fill(long position) throws IOException {
    if (ended || failed) {
      return;
    }
    // Remains set if a part throws.
    failed = true;
    while (filled < Math.min(position, bytes)) {
      fillPart();
    }
    failed = false;
  }

  private void fillPart() throws IOException {
    if (file == null) {
      start();
      return;
    }
    zeros.clear().limit((int) Math.min(PART_BYTES, bytes - filled));
    file.write(zeros, filled);
    file.force();
    filled += zeros.limit();
  }

  private void start() throws IOException {
    boolean spare = spares.take(Segment.PREPARED);
    if (spare && bytes > PART_BYTES) {
      file = files.open(Segment.PREPARED);
    } else {
      long first = Math.min(bytes, PART_BYTES);
      file = files.create(Segment.PREPARED, first);
      filled = first;
    }
    zeros = ByteBuffer.allocateDirect(filled == bytes ? 0 : PART_BYTES);
  }

  /** Fills the rest, or everything after an error, and returns the file for use. */
  synchronized LogFile complete() throws IOException {
    if (failed) {
      closeFile();
      filled = 0;
      failed = false;
    }
    fill(bytes);
    ended = true;
    return file;
  }

  synchronized void close() throws IOException {
    ended = true;
    closeFile();
  }

  private void closeFile() throws IOException {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
