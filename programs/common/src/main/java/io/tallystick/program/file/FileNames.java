package io.tallystick.program.file;

import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Names for files that belong to a received file, such as its result. */
public final class FileNames {
  /** Below the 255 of common file systems. Changing it would rename files that members expect. */
  private static final int BYTES_MAX = 243;

  private FileNames() {}

  /**
   * A path whose name is the file's name with a prefix and suffix. If that is too long, or contains
   * characters outside the process's encoding, the file's name is converted to ASCII, shortened,
   * and made unique by a hash.
   */
  public static Path of(Path folder, String beginning, Path file, String ending) {
    Path name = file.getFileName();
    int room = BYTES_MAX - beginning.length() - ending.length();
    if (name.toString().getBytes(StandardCharsets.UTF_8).length <= room) {
      try {
        return folder.resolve(beginning + name + ending);
      } catch (InvalidPathException otherEncoding) {
        // Without a locale, Java supports only ASCII names.
      }
    }
    String number = "~%08x".formatted(name.hashCode());
    String ascii = name.toString().replaceAll("[^ -~]", "_");
    String shortened = ascii.substring(0, Math.min(ascii.length(), room - number.length()));
    return folder.resolve(beginning + shortened + number + ending);
  }
}
