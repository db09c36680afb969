package io.tallystick.persistence.segment;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileReads;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Reads a family's records from its files, or from the archive if they have left. Thread-safe. */
final class FamilyReads implements AutoCloseable {
  private final FamilyFolder folder;
  private final FamilySettings settings;
  private final Optional<ColdFiles.Family> cold;
  private final FileReads local;

  FamilyReads(FamilyFolder folder, Optional<ColdFiles.Family> cold, FileReads local) {
    this.folder = folder;
    this.settings = folder.settings();
    this.cold = cold;
    this.local = local;
  }

  long coldFiles() {
    return cold.isPresent() ? cold.get().count() : 0;
  }

  boolean isColdByNow(long file) {
    return cold.isPresent() && cold.get().includesByNow(file);
  }

  void read(long number, int records, byte[] target, int offset) {
    long next = number;
    int to = offset;
    int left = records;
    while (left > 0) {
      long file = next / settings.recordsPerFile();
      long within = next % settings.recordsPerFile();
      int here = (int) Math.min(left, settings.recordsPerFile() - within);
      int bytes = here * settings.recordBytes();
      if (file < coldFiles()
          || !readLocal(file, within * settings.recordBytes(), target, to, bytes)) {
        cold.orElseThrow().read(next, here, target, to);
      }
      to += bytes;
      next += here;
      left -= here;
    }
  }

  /** Returns false if the file has left for the archive in the meantime. */
  private boolean readLocal(long file, long position, byte[] target, int offset, int bytes) {
    ByteBuffer part = ByteBuffer.wrap(target, offset, bytes);
    boolean isWhole;
    try {
      isWhole = local.readFully(file, position, part);
    } catch (TallystickException unreadable) {
      if (isColdByNow(file)) {
        return false;
      }
      throw unreadable;
    }
    if (!isWhole) {
      throw PersistenceError.SEGMENT_CUT.error(
          folder.file(file)
              + " ends at byte "
              + (position + part.position() - offset)
              + ", bytes up to "
              + (position + bytes)
              + " are missing");
    }
    return true;
  }

  /** Drops all open channels, after files were truncated or deleted. */
  void reset() {
    local.reset();
  }

  @Override
  public void close() {
    local.close();
  }
}
