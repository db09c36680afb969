package io.tallystick.ordering.log;

import java.io.IOException;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Allocates the next segment file and deletes old ones, in parallel with writes. */
final class SegmentPreparer {
  private static final Logger LOG = LoggerFactory.getLogger(SegmentPreparer.class);

  /**
   * The next file is begun once this fraction of the current one is used, since an idle log needs
   * none.
   */
  private static final int START_AT_SHARE = 16;

  /** Bytes of the next file to fill per byte written to the current one, so that it is in time. */
  private static final int PACE = 2;

  private final LogFiles files;
  private final long segmentBytes;
  private final Executor background;
  private final SpareFiles spares;
  private PreparedFile next;

  /** Position up to which filling the next file has been requested. */
  private long requested;

  SegmentPreparer(LogFiles files, long segmentBytes, Executor background) {
    this.files = files;
    this.segmentBytes = segmentBytes;
    this.background = background;
    this.spares = new SpareFiles(files);
    this.next = new PreparedFile(files, spares, segmentBytes);
  }

  /**
   * Fills the next file as far as the use of the current one requires.
   *
   * @param used bytes of the current file
   */
  void prepare(long used) {
    long due = Math.min((used - segmentBytes / START_AT_SHARE) * PACE, segmentBytes);
    if (due <= requested) {
      return;
    }
    long position = due + PreparedFile.PART_BYTES;
    requested = position;
    PreparedFile file = next;
    background.execute(
        () -> {
          try {
            file.fill(position);
          } catch (IOException | RuntimeException e) {
            LOG.warn("cannot allocate the next log segment in {}", files.describe(), e);
          }
        });
  }

  /** The next file, complete. */
  LogFile take() throws IOException {
    LogFile file = next.complete();
    next = new PreparedFile(files, spares, segmentBytes);
    requested = 0;
    return file;
  }

  /** Deletes a file whose entries are no longer part of the log, or keeps it for reuse. */
  void delete(LogFile file) {
    background.execute(
        () -> {
          try {
            boolean fits = file.size() == segmentBytes;
            file.close();
            if (!fits || !spares.keep(file.name())) {
              files.delete(file.name());
            }
          } catch (IOException e) {
            LOG.warn("cannot delete {} in {}", file.name(), files.describe(), e);
          }
        });
  }

  void close() throws IOException {
    next.close();
  }
}
