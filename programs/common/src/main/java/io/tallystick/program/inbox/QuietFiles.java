package io.tallystick.program.inbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;

/**
 * Recognises complete files by their age, for formats that do not mark their end. Not thread-safe.
 */
public final class QuietFiles {
  /** A file changed within this time may still be incomplete. */
  public static final Duration QUIET = Duration.ofSeconds(2);

  private final InstantSource clock;

  /** Files with a modification time in the future: the sender's clock is ahead. */
  private final Map<Path, Ahead> ahead = new HashMap<>();

  private record Ahead(Instant changed, Instant firstSeen) {}

  public QuietFiles(InstantSource clock) {
    this.clock = clock;
  }

  /** Whether a path is a file that has not changed for {@link #QUIET}. */
  public boolean isComplete(Path file) throws IOException {
    try {
      return Files.isRegularFile(file)
          && quietSince(file, Files.getLastModifiedTime(file).toInstant())
              .isBefore(clock.instant().minus(QUIET));
    } catch (NoSuchFileException removedBySender) {
      return false;
    }
  }

  /** The time of the last change. If it lies in the future, the time when it was first seen. */
  private Instant quietSince(Path file, Instant changed) {
    Instant now = clock.instant();
    if (!changed.isAfter(now)) {
      ahead.remove(file);
      return changed;
    }
    return ahead.merge(
            file,
            new Ahead(changed, now),
            (before, fresh) -> before.changed.equals(changed) ? before : fresh)
        .firstSeen;
  }

  /** Forgets files that no longer exist. */
  public void retain(Collection<Path> files) {
    ahead.keySet().retainAll(new HashSet<>(files));
  }
}
