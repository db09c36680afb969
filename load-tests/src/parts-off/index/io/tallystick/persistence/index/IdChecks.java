package io.tallystick.persistence.index;

import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.CheckedRecords;
import java.nio.file.Path;

/** Replaces the class of the same name, whose work is part of the id index's cost. */
public final class IdChecks implements AutoCloseable {
  private IdChecks() {}

  /** Creates no files. */
  public static IdChecks open(
      Path indexFolder, CheckedRecords records, int recordBytes, FileAccess files) {
    return new IdChecks();
  }

  public boolean excludes(long number, long idHigh, long idLow) {
    return false;
  }

  public boolean extend() {
    return false;
  }

  @Override
  public void close() {}
}
