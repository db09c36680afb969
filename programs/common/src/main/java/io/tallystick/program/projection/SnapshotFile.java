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
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * The snapshot file of one projection: its name, its cursor and its state. Only its owner may read
 * it, since it holds data of all members.
 *
 * <p>A transfer of 0, the anchor, vouches for the file. Its id follows from the file's SHA-256, so
 * only the program's own participant can create it. It settles after the cursor, so a ledger that
 * has the anchor has every transfer in the state.
 */
public final class SnapshotFile {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final KeyedIds IDS = new KeyedIds("snapshot:");

  private final Ledger ledger;
  private final String name;
  private final Optional<Path> file;

  /** The ledger's epoch before the projection read anything. */
  private long epoch;

  /** A state, and the time up to which it is complete, in nanoseconds since 1970. */
  public record Restored<S>(long cursorNs, S state) {}

  @FunctionalInterface
  interface Content {
    void write(DataOutputStream out) throws IOException;
  }

  /**
   * @param name see {@link Projection.Definition#name}
   * @param file empty if no snapshot is kept
   */
  SnapshotFile(Ledger ledger, String name, Optional<Path> file) {
    this.ledger = ledger;
    this.name = name;
    this.file = file;
  }

  /** Names may contain users' text, so the file is named by a hash. */
  static SnapshotFile inFolderOf(Ledger ledger, String name) {
    String fileName = KeyedIds.hex(IDS.of(name)) + ".snapshot";
    return new SnapshotFile(
        ledger, name, ledger.snapshotFolder().map(folder -> folder.resolve(fileName)));
  }

  /** Empty unless the ledger vouches for the file. Call it before the first read of the feed. */
  public <S> Optional<Restored<S>> read(Projection.Parser<S> parser) {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    epoch = ledger.epoch();
    try {
      // Checked before it is parsed, and again afterwards: another process may replace it.
      Id digest = digest(file.get());
      return ledger.findAnyCode(anchorId(digest)).isPresent()
          ? parse(file.get(), digest, parser)
          : Optional.empty();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  private static Id digest(Path path) throws IOException {
    MessageDigest sha = KeyedIds.sha256();
    try (InputStream in = new DigestInputStream(Files.newInputStream(path), sha)) {
      in.transferTo(OutputStream.nullOutputStream());
    }
    return KeyedIds.ofDigest(sha.digest());
  }

  private <S> Optional<Restored<S>> parse(Path path, Id digest, Projection.Parser<S> parser)
      throws IOException {
    MessageDigest sha = KeyedIds.sha256();
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(
                new DigestInputStream(Files.newInputStream(path), sha), BUFFER_BYTES))) {
      if (!in.readUTF().equals(name)) {
        return Optional.empty();
      }
      Restored<S> restored = new Restored<>(in.readLong(), parser.read(in));
      boolean isWhole = in.read() < 0 && KeyedIds.ofDigest(sha.digest()).equals(digest);
      return isWhole ? Optional.of(restored) : Optional.empty();
    }
  }

  /**
   * Replaces the file; if several processes write, the last one wins. A full disk, or a key that
   * may only read, leaves the old one.
   *
   * @return whether it was written
   */
  boolean write(long cursorNs, Content state) {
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

  private Id write(WholeFile next, long cursorNs, Content state) throws IOException {
    MessageDigest sha = KeyedIds.sha256();
    try (DataOutputStream out =
        new DataOutputStream(
            new BufferedOutputStream(
                new DigestOutputStream(next.openPrivate(), sha), BUFFER_BYTES))) {
      out.writeUTF(name);
      out.writeLong(cursorNs);
      state.write(out);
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
      if (!refused.code().equals("key_limited")) {
        throw refused;
      }
    }
  }

  private static Id anchorId(Id digest) {
    return IDS.of(KeyedIds.hex(digest));
  }
}
