package io.tallystick.recovery.options;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Options of a restore from an archive.
 *
 * @param data target folder, new or empty
 * @param archive a folder, or {@code s3://bucket/prefix}
 * @param discardsLater whether going back is confirmed; without it, a restore that does not go to
 *     the end only reports what it would discard
 * @param config an operator's HOCON file over the defaults, for access to S3
 */
public record RestoreOptions(
    Path data,
    String archive,
    Until until,
    boolean discardsLater,
    Optional<Path> config,
    EpochConsent consent) {

  /**
   * Limits of the last batch to restore, inclusive; {@link Long#MAX_VALUE} for none.
   *
   * @param timeNs nanoseconds since 1970
   */
  public record Until(long height, long timeNs) {
    public static final Until END = new Until(Long.MAX_VALUE, Long.MAX_VALUE);

    public boolean goesBack() {
      return !equals(END);
    }

    public boolean includes(long batchHeight, long stampNs) {
      return batchHeight <= height && stampNs <= timeNs;
    }

    public static Until height(long height) {
      return new Until(height, Long.MAX_VALUE);
    }

    public static Until time(long timeNs) {
      return new Until(Long.MAX_VALUE, timeNs);
    }
  }
}
