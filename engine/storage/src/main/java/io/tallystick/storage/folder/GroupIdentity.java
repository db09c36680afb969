package io.tallystick.storage.folder;

import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.storage.error.StorageError;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies the history in a data folder.
 *
 * @param name the group's name, a setting
 * @param id random, created with the group
 * @param epoch 1 for a new group, increased by each rebuild
 * @param restoredHeight height restored by this epoch's rebuild; 0 in epoch 1
 * @param restoredHash the header hash at that height, 32 bytes; zeros in epoch 1
 * @param termBase added to the log's terms in headers: a rebuilt group's log counts terms from 1
 *     again, but the term in headers must never decrease; 0 in epoch 1
 * @param recovery empty in epoch 1, and if a release up to 0.5.0 began the epoch or reported it
 */
public record GroupIdentity(
    String name,
    UUID id,
    long epoch,
    long restoredHeight,
    byte[] restoredHash,
    long termBase,
    Optional<RecoveryStamp> recovery) {
  private static final int HASH_BYTES = 32;
  private static final int FIELDS = 6;
  private static final int FIELDS_WITH_RECOVERY = 8;

  /**
   * The recovery that began an epoch.
   *
   * @param id random; it distinguishes recoveries that chose the same epoch number
   * @param timeNs when it ran, in nanoseconds since 1970, and no earlier than any batch that it
   *     read
   */
  public record RecoveryStamp(UUID id, long timeNs) {}

  public static GroupIdentity create(String name, UUID id) {
    return new GroupIdentity(name, id, 1, 0, new byte[HASH_BYTES], 0, Optional.empty());
  }

  public GroupIdentity with(RecoveryStamp stamp) {
    return new GroupIdentity(
        name, id, epoch, restoredHeight, restoredHash, termBase, Optional.of(stamp));
  }

  /** Whether two recoveries began this epoch of one ledger. A missing id conflicts with none. */
  public boolean conflictsWith(GroupIdentity other) {
    return id.equals(other.id)
        && epoch == other.epoch
        && recovery.isPresent()
        && other.recovery.isPresent()
        && !recovery.get().id().equals(other.recovery.get().id());
  }

  /** For messages, such as "epoch 1000 of recovery 5f0c2a1e". */
  public String epochName() {
    return "epoch "
        + epoch
        + recovery
            .map(stamp -> " of recovery " + stamp.id().toString().split("-", 2)[0])
            .orElse("");
  }

  /** Writes the file; durable on return. */
  public void write(FileAccess files, Path file) {
    List<String> lines =
        new ArrayList<>(
            List.of(
                name,
                id.toString(),
                Long.toString(epoch),
                Long.toString(restoredHeight),
                HexFormat.of().formatHex(restoredHash),
                Long.toString(termBase)));
    recovery.ifPresent(
        stamp -> lines.addAll(List.of(stamp.id().toString(), Long.toString(stamp.timeNs()))));
    ChecksummedFile.write(files, file, String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
  }

  /** Reads the file; empty if the folder has no history yet. */
  public static Optional<GroupIdentity> read(FileAccess files, Path file) {
    return ChecksummedFile.read(files, file).map(payload -> parse(file, payload));
  }

  private static GroupIdentity parse(Path file, byte[] payload) {
    String[] lines = new String(payload, StandardCharsets.UTF_8).split("\n", -1);
    if (lines.length != FIELDS && lines.length != FIELDS_WITH_RECOVERY) {
      throw StorageError.GROUP_FILE_DAMAGED.error(
          file
              + " has "
              + lines.length
              + " lines, expected "
              + FIELDS
              + " or "
              + FIELDS_WITH_RECOVERY);
    }
    return new GroupIdentity(
        lines[0],
        UUID.fromString(lines[1]),
        Long.parseLong(lines[2]),
        Long.parseLong(lines[3]),
        HexFormat.of().parseHex(lines[4]),
        Long.parseLong(lines[5]),
        lines.length == FIELDS
            ? Optional.empty()
            : Optional.of(new RecoveryStamp(UUID.fromString(lines[6]), Long.parseLong(lines[7]))));
  }
}
