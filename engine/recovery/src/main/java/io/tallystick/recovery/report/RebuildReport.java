package io.tallystick.recovery.report;

import java.util.List;

/**
 * Result of a rebuild.
 *
 * @param height the restored height
 * @param hash its header hash as 64 hex digits
 * @param records number of restored records
 * @param epoch the new epoch
 * @param elapsedMs duration
 * @param notes messages about batches that may be missing (settled but not journalled)
 * @param warnings about configured sources that have, or may have, a longer history
 */
public record RebuildReport(
    long height,
    String hash,
    long records,
    long epoch,
    long elapsedMs,
    List<String> notes,
    List<String> warnings) {
  public RebuildReport {
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
  }
}
