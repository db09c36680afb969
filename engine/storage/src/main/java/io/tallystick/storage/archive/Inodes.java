package io.tallystick.storage.archive;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The inodes of a file system. Every pack takes one, so they can run out long before the space. */
record Inodes(long free, long total) {
  private static final Pattern COUNTS = Pattern.compile("([0-9]{1,18}) ([1-9][0-9]{0,17})\\s*");
  private static final long WAIT_S_MAX = 5;

  /**
   * Asks {@code stat}, since Java has no call for them.
   *
   * @return empty without the {@code stat} of Linux, or if the file system has no fixed number
   */
  static Optional<Inodes> of(Path folder) {
    ProcessBuilder command =
        new ProcessBuilder("stat", "-f", "-c", "%d %c", "--", folder.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try {
      Process stat = command.start();
      try {
        return stat.waitFor(WAIT_S_MAX, TimeUnit.SECONDS)
            ? parse(new String(stat.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
            : Optional.empty();
      } finally {
        stat.destroyForcibly();
      }
    } catch (IOException unknown) {
      return Optional.empty();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static Optional<Inodes> parse(String output) {
    return Optional.of(COUNTS.matcher(output))
        .filter(Matcher::matches)
        .map(found -> new Inodes(Long.parseLong(found.group(1)), Long.parseLong(found.group(2))));
  }

  double usedRatio() {
    return 1 - (double) free / total;
  }
}
