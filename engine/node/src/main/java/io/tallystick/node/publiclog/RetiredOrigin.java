package io.tallystick.node.publiclog;

import io.tallystick.transparency.note.SignedNote;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Stops an origin under which lost nodes may have signed records that the history lacks. */
public final class RetiredOrigin {
  private RetiredOrigin() {}

  /**
   * Records the stop; durable on return.
   *
   * @param configured used if the folder has no checkpoint; empty if the settings name no origin
   * @param epoch the new one
   * @return the origin; empty if the group signed nothing
   */
  public static Optional<String> record(Path folder, String configured, long epoch) {
    String origin =
        new DurableFile(folder.resolve(LogPublisher.CHECKPOINT_FILE))
            .read()
            .map(bytes -> SignedCheckpoint.of(SignedNote.read(bytes)).text().origin())
            .orElse(configured);
    if (origin.isEmpty() || !Files.isDirectory(folder)) {
      return Optional.empty();
    }
    String why = "epoch " + epoch + " began from one surviving node, and may lack signed records";
    Fork.file(folder, origin)
        .write(new Fork(origin, why, epoch, FormerLog.UNKNOWN, Optional.empty()).bytes());
    return Optional.of(origin);
  }
}
