package io.tallystick.toolkit.bulk;

import io.tallystick.base.TallystickException;
import io.tallystick.toolkit.error.ToolkitError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Compares paths by the file that they lead to. */
public final class SameFile {
  private SameFile() {}

  /** False if one of them is null. */
  public static boolean is(Path one, Path other) throws IOException {
    if (one == null || other == null) {
      return false;
    }
    return (Files.exists(one) && Files.exists(other))
        ? Files.isSameFile(one, other)
        : toBe(one).equals(toBe(other));
  }

  /**
   * Prevents a job from overwriting one of its own files.
   *
   * @throws TallystickException {@code files_overlap} (INVALID)
   */
  static void refuse(Path written, Optional<Path> other) throws IOException {
    if (other.isPresent() && is(written, other.get())) {
      throw ToolkitError.FILES_OVERLAP.error(
          "Writing " + written + " would overwrite " + other.get() + ": choose another name.");
    }
  }

  /** The real path of a file that may not exist yet. */
  private static Path toBe(Path file) throws IOException {
    Path whole = file.toAbsolutePath();
    Path folder = whole.getParent();
    return folder == null || !Files.exists(folder)
        ? whole.normalize()
        : folder.toRealPath().resolve(whole.getFileName());
  }
}
