package io.tallystick.storage.publiclog;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.transparency.note.SignedNote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Ends the public log of a restored history. The log may have signed records that the history
 * lacks, so signing on under the same origin could contradict receipts.
 */
public final class RestoredLog {
  /** A finding without a proof lasts up to its epoch; this one must outlast all. */
  private static final long EVERY_EPOCH = 999_999_999_999_999_999L;

  private static final int SUFFIX_BYTES = 4;

  private RestoredLog() {}

  /** The last signed checkpoint in a public log's folder. */
  public static Optional<byte[]> checkpointIn(Path folder) {
    return new DurableFile(folder.resolve(LogPublisher.CHECKPOINT_FILE)).read();
  }

  /**
   * Writes the files of a restored node's public log.
   *
   * @param former the folder that it replaces, if that exists; origins that had ended stay so
   * @param checkpoints the last ones of all sources, the most recent source first
   * @param configured the origin of the settings, which ends if there is no checkpoint; may be
   *     empty
   * @param records number of restored records
   * @return the origin that has ended
   */
  public static Optional<String> write(
      Path folder, Path former, List<byte[]> checkpoints, String configured, long records) {
    try {
      Files.createDirectories(folder);
      for (Path file :
          Files.isDirectory(former) ? FileAccess.standard().list(former) : List.<Path>of()) {
        if (file.getFileName().toString().startsWith("fork-")) {
          new DurableFile(folder.resolve(file.getFileName())).write(Files.readAllBytes(file));
        }
      }
    } catch (IOException e) {
      throw StorageFailure.writing(folder, e);
    }
    byte[] random = new byte[SUFFIX_BYTES];
    new SecureRandom().nextBytes(random);
    String suffix = "-restored-" + HexFormat.of().formatHex(random);
    suffixFile(folder).write(suffix.getBytes(StandardCharsets.UTF_8));
    Optional<SignedCheckpoint> last = newestOf(checkpoints);
    last.ifPresent(
        signed ->
            new DurableFile(folder.resolve(LogPublisher.CHECKPOINT_FILE))
                .write(signed.note().write().getBytes(StandardCharsets.UTF_8)));
    Optional<String> origin =
        last.map(signed -> signed.text().origin())
            .or(() -> Optional.of(configured).filter(name -> !name.isEmpty()));
    origin.ifPresent(name -> end(folder, name, records));
    return origin;
  }

  /** The largest tree under the origin of the first readable checkpoint. */
  private static Optional<SignedCheckpoint> newestOf(List<byte[]> checkpoints) {
    return checkpoints.stream()
        .flatMap(note -> readable(note).stream())
        .reduce(
            (best, next) ->
                next.text().origin().equals(best.text().origin())
                        && next.text().size() > best.text().size()
                    ? next
                    : best);
  }

  private static Optional<SignedCheckpoint> readable(byte[] note) {
    try {
      return Optional.of(SignedCheckpoint.of(SignedNote.read(note)));
    } catch (TallystickException damaged) {
      return Optional.empty();
    }
  }

  private static void end(Path folder, String origin, long records) {
    String why = "this history was recovered, and may lack signed records";
    Fork fork = new Fork(origin, why, EVERY_EPOCH, Long.toString(records), Optional.empty());
    Fork.file(folder, origin).write(fork.bytes());
  }

  /** Suffix of a single node's default origin; empty if never restored. */
  static String originSuffix(Path folder) {
    return suffixFile(folder)
        .read()
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElse("");
  }

  private static DurableFile suffixFile(Path folder) {
    return new DurableFile(folder.resolve("origin-suffix"));
  }
}
