package io.tallystick.persistence.segment;

import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.AppendedFile;
import io.tallystick.persistence.file.ChannelWriter;
import io.tallystick.persistence.file.FailedWrites;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileReads;
import io.tallystick.persistence.file.StorageFailure;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Append-only records of equal size, with a fixed number of records per file: record {@code n} is
 * in file {@code n / recordsPerFile} at byte {@code (n % recordsPerFile) * recordBytes}. The files
 * have no header.
 *
 * <p>One thread appends and truncates; any thread may read and force. An appended record is
 * readable once {@link #append} returns, and durable once a subsequent {@link #force} returns.
 * Threads that append or force must not be interrupted, because the JDK would close the file and
 * the family would count as failed. Reading threads may be interrupted.
 *
 * <p>Heap and buffer use does not depend on the number of records.
 */
public final class FixedSegments implements AutoCloseable {
  /** Maximum number of full files without fsync; beyond it, the appending thread forces them. */
  public static final int UNFORCED_FILES_MAX = 8;

  /** Maximum size of a write, and of a long read, in bytes. */
  private static final int PART_BYTES = 1 << 20;

  /** Number of bytes rewritten at once. */
  private static final int AGAIN_BYTES = 1 << 16;

  private final FamilySettings settings;
  private final FamilyFolder folder;
  private final FileAccess files;
  private final FailedWrites poison;
  private final FamilyReads readers;
  private final ChannelWriter staging = new ChannelWriter(PART_BYTES);
  private final Object forceLock = new Object();
  private final Object writerLock = new Object();

  /**
   * Full files whose end may not be on disk yet. Guarded by {@code writerLock}, like the next two.
   */
  private final List<AppendedFile> fullUnforced = new ArrayList<>();

  /** The current file; null before the first append. */
  private AppendedFile writer;

  /** Whether a new file's name may not be on disk yet. */
  private boolean namesUnforced = true;

  /**
   * Number of {@code writer}; -1 for none. Used only by the appending thread, like the next two.
   */
  private long writerFile = -1;

  /** Whether everything after the last complete record has been removed since opening. */
  private boolean tailClean;

  /** Checksum of the data since the last frame; used if {@code checksummed}. */
  private final CRC32C sinceFrame = new CRC32C();

  private volatile boolean checksummed;

  private volatile RecentBytes recent = new RecentBytes(0, 0);

  /** Number of readable records. Updated after their bytes have been written. */
  private volatile long count;

  /** {@code cold} is empty for a family that never leaves its folder. */
  FixedSegments(
      FamilyFolder folder, Optional<ColdFiles.Family> cold, FileAccess files, FailedWrites poison) {
    this.settings = folder.settings();
    this.folder = folder;
    this.files = files;
    this.poison = poison;
    this.readers = new FamilyReads(folder, cold, new FileReads(files, folder::file, PART_BYTES));
    this.count = folder.countOfWholeRecords(readers.coldFiles(), readers::isColdByNow);
  }

  /**
   * Opens a family in its folder under {@code parent}, creating it if missing. Changes no existing
   * file: an incomplete record, or files after the first incomplete one, are removed by the first
   * append.
   *
   * @throws TallystickException {@code family_layout_differs} if it was created with other sizes
   */
  public static FixedSegments open(
      Path parent, FamilySettings settings, FileAccess files, FailedWrites poison) {
    return new FixedSegments(
        FamilyFolder.open(parent, settings, files), Optional.empty(), files, poison);
  }

  /** Appends {@code records} records from {@code source}; returns the first one's number. */
  public long append(byte[] source, int offset, int records) {
    poison.check();
    int recordBytes = settings.recordBytes();
    Checks.inRange(records, 0, (source.length - offset) / recordBytes, "records to append");
    long first = count;
    long number = first;
    int from = offset;
    int left = records;
    while (left > 0) {
      long file = number / settings.recordsPerFile();
      long within = number % settings.recordsPerFile();
      int here = (int) Math.min(left, settings.recordsPerFile() - within);
      try {
        writerOf(file).write(staging, within * recordBytes, source, from, here * recordBytes);
      } catch (IOException e) {
        throw poison.fail(StorageFailure.writing(folder.file(file), e));
      }
      from += here * recordBytes;
      number += here;
      left -= here;
    }
    recent.append(source, offset, records * recordBytes);
    if (checksummed) {
      sinceFrame.update(source, offset, records * recordBytes);
    }
    count = number;
    return first;
  }

  /**
   * Keeps up to so many bytes of the records appended from now on in memory, and reads them from
   * there. Call before other threads append.
   */
  public void keepRecent(long bytesMax) {
    recent = new RecentBytes(bytesMax, count * settings.recordBytes());
  }

  public long count() {
    return count;
  }

  public FamilySettings settings() {
    return settings;
  }

  public void read(long number, byte[] target, int offset) {
    read(number, 1, target, offset);
  }

  /**
   * Reads {@code records} records, starting at {@code number}.
   *
   * @throws TallystickException DAMAGED, {@code segment_cut}, if a file has become shorter;
   *     DAMAGED, {@code file_missing}; UNAVAILABLE, {@code archive_unavailable}
   */
  public void read(long number, int records, byte[] target, int offset) {
    Checks.inRange(number, 0, count - records, "number of the first record to read");
    int recordBytes = settings.recordBytes();
    if (!recent.read(number * recordBytes, target, offset, records * recordBytes)) {
      readers.read(number, records, target, offset);
    }
  }

  /** Number of the first record that is in a local file; earlier ones are in the archive. */
  public long firstHot() {
    return readers.coldFiles() * settings.recordsPerFile();
  }

  /** Deletes the local files of records before {@link #firstHot}. */
  void deleteColdFiles() {
    long coldFiles = readers.coldFiles();
    try {
      folder.deleteFiles(number -> number < coldFiles);
    } catch (IOException e) {
      throw StorageFailure.writing(folder.path(), e);
    } finally {
      // The space of a deleted file is free only once its channels are closed.
      readers.reset();
    }
  }

  public Path fileOf(long number) {
    return folder.file(number / settings.recordsPerFile());
  }

  /** Offset of a record in its file. */
  public long positionOf(long number) {
    return number % settings.recordsPerFile() * settings.recordBytes();
  }

  /** Computes a checksum of all appended data until {@link #takeChecksum}. */
  FixedSegments checksummed() {
    checksummed = true;
    return this;
  }

  /**
   * CRC32C of the data appended since the last call, truncation or opening. Call only on the
   * appending thread.
   */
  int takeChecksum() {
    int crc = (int) sinceFrame.getValue();
    sinceFrame.reset();
    return crc;
  }

  /** Makes all previously appended records durable. Thread-safe. */
  public void force() {
    synchronized (forceLock) {
      poison.check();
      List<AppendedFile> full;
      AppendedFile open;
      boolean names;
      synchronized (writerLock) {
        full = new ArrayList<>(fullUnforced);
        fullUnforced.clear();
        open = writer;
        names = namesUnforced;
        namesUnforced = false;
      }
      try {
        for (AppendedFile file : full) {
          file.force();
          file.close();
        }
        if (open != null) {
          open.force();
        }
        if (names) {
          files.forceFolder(folder.path());
        }
      } catch (IOException e) {
        throw poison.fail(StorageFailure.writing(folder.path(), e));
      }
    }
  }

  /**
   * Makes the records from a number on durable, whichever process wrote them. They are written
   * again: after a failed fsync, the system considers the unwritten data clean, so that the next
   * fsync succeeds without saving anything.
   */
  void forceFrom(long number) {
    poison.check();
    for (long next = Math.max(number, firstHot()); next < count; ) {
      long inFile = settings.recordsPerFile() - next % settings.recordsPerFile();
      long records = Math.min(count - next, inFile);
      Path file = fileOf(next);
      try (FileChannel written = files.openForReading(file);
          FileChannel again = files.openForWriting(file)) {
        writeAgain(written, again, positionOf(next), records * settings.recordBytes());
        again.force(true);
      } catch (IOException e) {
        throw poison.fail(StorageFailure.writing(file, e));
      }
      next += records;
    }
  }

  /** Reads through the cache, since the data may not be on the disk. */
  private static void writeAgain(FileChannel from, FileChannel to, long position, long bytes)
      throws IOException {
    ByteBuffer part = ByteBuffer.allocate(AGAIN_BYTES);
    long end = position + bytes;
    for (long at = position; at < end; at += part.limit()) {
      part.clear().limit((int) Math.min(AGAIN_BYTES, end - at));
      if (from.read(part, at) <= 0) {
        throw new EOFException("the file ends at byte " + at);
      }
      ChannelWriter.writeFully(to, at, part.flip());
    }
  }

  /**
   * Truncates the family to its first {@code newCount} records; durable on return. No thread may
   * read past the cut meanwhile.
   */
  public void truncateTo(long newCount) {
    poison.check();
    Checks.inRange(newCount, firstHot(), count, "records to keep");
    synchronized (forceLock) {
      try {
        closeWriter();
        count = newCount;
        recent.restartAt(newCount * settings.recordBytes());
        sinceFrame.reset();
        folder.cutTo(newCount);
        tailClean = true;
      } catch (IOException e) {
        throw poison.fail(StorageFailure.writing(folder.path(), e));
      } finally {
        readers.reset();
      }
    }
  }

  private AppendedFile writerOf(long file) throws IOException {
    if (!tailClean) {
      folder.cutTo(count);
      tailClean = true;
    }
    if (file == writerFile) {
      return writer;
    }
    AppendedFile next = AppendedFile.open(files, folder.file(file));
    int unforced;
    synchronized (writerLock) {
      if (writer != null) {
        fullUnforced.add(writer);
      }
      writer = next;
      namesUnforced = true;
      unforced = fullUnforced.size();
    }
    writerFile = file;
    if (unforced > UNFORCED_FILES_MAX) {
      force();
    }
    return next;
  }

  private void closeWriter() throws IOException {
    synchronized (writerLock) {
      for (AppendedFile file : fullUnforced) {
        file.close();
      }
      fullUnforced.clear();
      if (writer != null) {
        writer.close();
      }
      writer = null;
    }
    writerFile = -1;
  }

  /** Closes the files without forcing them. */
  @Override
  public void close() {
    synchronized (forceLock) {
      readers.close();
      try {
        closeWriter();
      } catch (IOException e) {
        throw StorageFailure.writing(folder.path(), e);
      }
    }
  }
}
