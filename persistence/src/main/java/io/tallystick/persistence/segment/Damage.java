package io.tallystick.persistence.segment;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.nio.file.Path;

/**
 * Stored bytes that have changed since they were written.
 *
 * @param height the batch they belong to
 * @param file the file in which they start
 * @param fromByte offset of the first byte in that file
 * @param bytes length of the range; it may continue in the next file
 * @param what the damaged part and the kind of damage
 */
public record Damage(long height, Path file, long fromByte, long bytes, String what) {

  public TallystickException exception() {
    return PersistenceError.SEGMENT_DAMAGED.error(toString());
  }

  @Override
  public String toString() {
    return "Batch "
        + height
        + " is damaged: "
        + what
        + " ("
        + file
        + ", bytes "
        + fromByte
        + " … "
        + (fromByte + bytes - 1)
        + ")";
  }
}
