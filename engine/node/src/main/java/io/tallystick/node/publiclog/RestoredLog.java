package io.tallystick.node.publiclog;

import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.transparency.note.SignedNote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Ends the public log of a restored history. The log may have signed records that the archive
 * lacks, so signing on under the same origin could contradict receipts.
 */
public final class RestoredLog {
  /** A finding without a proof lasts up to its epoch; this one must outlast all. */
  private static final long EVERY_EPOCH = 999_999_999_999_999_999L;

  private static final int SUFFIX_BYTES = 4;

  private RestoredLog() {}

  /**
   * Writes the files of a restored node's public log.
   *
   * @param checkpoint the newest signed one in the archive
   * @param records number of restored records
   * @return the origin that has ended; empty if the archive has no checkpoint
   */
  public static Optional<String> write(Path folder, Optional<byte[]> checkpoint, long records) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw StorageFailure.writing(folder, e);
    }
    byte[] random = new byte[SUFFIX_BYTES];
    new SecureRandom().nextBytes(random);
    String suffix = "-restored-" + HexFormat.of().formatHex(random);
    suffixFile(folder).write(suffix.getBytes(StandardCharsets.UTF_8));
    return checkpoint.map(note -> end(folder, note, records));
  }

  private static String end(Path folder, byte[] note, long records) {
    String origin = SignedCheckpoint.of(SignedNote.read(note)).text().origin();
    new DurableFile(folder.resolve(LogPublisher.CHECKPOINT_FILE)).write(note);
    String why = "this history was restored from an archive";
    Fork fork = new Fork(origin, why, EVERY_EPOCH, Long.toString(records), Optional.empty());
    Fork.file(folder, origin).write(fork.bytes());
    return origin;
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
