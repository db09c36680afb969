package io.tallystick.program.projection;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * The snapshot file of one projection: its name and version, its cursor and its state. Only its
 * owner may read it, since it holds data of all members.
 *
 * <p>A transfer of 0, the anchor, vouches for the file. Its id follows from the file's SHA-256, so
 * only the program's own participant can create it. It settles after the cursor, so a ledger that
 * has the anchor has every transfer in the state. Two processes need not write the same bytes for
 * one state: each file has its own anchor.
 */
public final class SnapshotFile<S> {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final KeyedIds IDS = new KeyedIds("snapshot:");

  private final Ledger ledger;
  private final Projection.Definition<S> definition;
  private final Optional<Path> file;

  /** The ledger's epoch before the projection read anything. */
  private long epoch;

  /** A state, and the time up to which it is complete, in nanoseconds since 1970. */
  public record Restored<S>(long cursorNs, S state) {}

  /**
   * @param file empty if no snapshot is kept
   */
  SnapshotFile(Ledger ledger, Projection.Definition<S> definition, Optional<Path> file) {
    this.ledger = ledger;
    this.definition = definition;
    this.file = file;
  }

  /**
   * Names may contain users' text, so the file is named by a hash. It leaves out the version, so
   * that a new version replaces the old file.
   */
  static <S> SnapshotFile<S> inFolderOf(Ledger ledger, Projection.Definition<S> definition) {
    String fileName = KeyedIds.hex(IDS.of(definition.name())) + ".snapshot";
    return new SnapshotFile<>(
        ledger, definition, ledger.snapshotFolder().map(folder -> folder.resolve(fileName)));
  }

  /** Empty unless the ledger vouches for the file. Call it before the first read of the feed. */
  public Optional<Restored<S>> read() {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    epoch = ledger.epoch();
    try {
      DigestedFile found = new DigestedFile(file.get());
      return ledger.findAnyCode(anchorId(found.digest())).isPresent()
          ? parse(found)
          : Optional.empty();
    } catch (IOException missingOrUnreadable) {
      return Optional.empty();
    }
  }

  private Optional<Restored<S>> parse(DigestedFile anchored) throws IOException {
    try (DataInputStream in = new DataInputStream(anchored.open())) {
      if (!in.readUTF().equals(heading())) {
        return Optional.empty();
      }
      long cursorNs = in.readLong();
      return Optional.of(
          new Restored<>(cursorNs, definition.format().read(in, definition.empty())));
    }
  }

  private String heading() {
    return definition.name() + ' ' + definition.format().version();
  }

  /**
   * Replaces the file; if several processes write, the last one wins. A full disk, or a key that
   * may only read, leaves the old one.
   *
   * @return whether it was written
   */
  boolean write(long cursorNs, S state) {
    if (file.isEmpty()) {
      return false;
    }
    Path folder = file.get().toAbsolutePath().getParent();
    try {
      Files.createDirectories(folder);
      WholeFile next = new WholeFile(file.get());
      try {
        // After a restore, the state may include transfers that the ledger has discarded.
        boolean isValid = anchor(write(next, cursorNs, state), cursorNs) && ledger.epoch() == epoch;
        if (isValid) {
          next.finish();
        }
        return isValid;
      } finally {
        next.drop();
      }
    } catch (IOException | TallystickException | CompletionException notWritten) {
      ledger.warn(
          "no snapshot was written to %s, so the next start reads more of the history: %s"
              .formatted(folder, notWritten.getMessage()));
      return false;
    }
  }

  private Id write(WholeFile next, long cursorNs, S state) throws IOException {
    MessageDigest sha = KeyedIds.sha256();
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(
                new DigestOutputStream(next.openPrivate(), sha), BUFFER_BYTES))) {
      out.writeUTF(heading());
      out.writeLong(cursorNs);
      definition.format().write(state, out);
    }
    return KeyedIds.ofDigest(sha.digest());
  }

  private boolean anchor(Id digest, long cursorNs) {
    openAccounts();
    Posting anchor =
        Posting.of(
                anchorId(digest),
                Codes.SNAPSHOT_ANCHOR,
                Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))
            .with(new UserData(digest, cursorNs, 0));
    RowResult result = ledger.submit(List.of(anchor)).join().get(0);
    return result.isSettled();
  }

  /** A limited key opens no account. The command that created it has opened these. */
  private void openAccounts() {
    try {
      ledger.open(SharedAccounts.anchors());
    } catch (TallystickException refused) {
      if (!refused.is(ProtocolError.KEY_LIMITED)) {
        throw refused;
      }
    }
  }

  private static Id anchorId(Id digest) {
    return IDS.of(KeyedIds.hex(digest));
  }
}
