package io.tallystick.cli.monitor;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.cli.monitor.LogMonitor.Fault;
import io.tallystick.ledger.Ledger;
import io.tallystick.node.offline.OfflineVerify;
import io.tallystick.node.store.Checkpoints;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** State that a monitor keeps between runs: the log's keys, and the verified ledger. */
public final class MonitorFolder implements AutoCloseable {
  private final Path keysFile;
  private final List<VerifierKey> keys;
  private final boolean areKeysNew;
  private final Checkpoints checkpoints;
  private final DataFolderLock lock;

  /** A ledger and its state after the last batch; empty before the first. */
  record Verified(Ledger ledger, Optional<SealState> chain) {}

  /**
   * Opens a folder, creating it if missing.
   *
   * @param named keys that must sign the log; empty for those of the previous run
   * @param shown requests the server's keys, for a first run without named ones
   */
  public MonitorFolder(Path folder, List<VerifierKey> named, Supplier<String> shown)
      throws IOException {
    Files.createDirectories(folder);
    this.lock = DataFolderLock.take(folder);
    this.keysFile = folder.resolve("log-keys");
    this.areKeysNew = named.isEmpty() && !Files.exists(keysFile);
    this.checkpoints = Checkpoints.open(folder.resolve("verified"));
    if (!named.isEmpty()) {
      keys = List.copyOf(named);
    } else {
      String text = areKeysNew ? shown.get() : Files.readString(keysFile);
      keys = text.lines().map(VerifierKey::parse).toList();
    }
    if (keys.isEmpty()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE, "log_unsigned", "This server signs no checkpoints; see status");
    }
    Files.writeString(keysFile, keys.stream().map(key -> key + "\n").collect(Collectors.joining()));
  }

  /**
   * The file with the keys, if this run took them from the server and the user should check them.
   */
  public Optional<Path> newKeys() {
    return areKeysNew ? Optional.of(keysFile) : Optional.empty();
  }

  /** The reason why a checkpoint is not the log's; empty if one of the log's keys signed it. */
  Optional<Fault> distrust(CheckpointText signed, SignedNote note) {
    boolean isTrusted = false;
    try {
      for (VerifierKey key : keys) {
        isTrusted |= key.signedAt(note).isPresent() && key.name().equals(signed.origin());
      }
    } catch (TallystickException wrong) {
      return Optional.of(new Fault(0, wrong.code(), wrong.getMessage()));
    }
    return isTrusted
        ? Optional.empty()
        : Optional.of(
            new Fault(
                0,
                "log_not_trusted",
                "the checkpoint of "
                    + signed.origin()
                    + " has no signature by a key in "
                    + keysFile));
  }

  Verified restore() {
    Optional<RecoveredLedger> kept = checkpoints.restore(OfflineVerify.noLookup());
    return new Verified(
        kept.map(RecoveredLedger::ledger).orElseGet(OfflineVerify::emptyLedger),
        kept.map(RecoveredLedger::chain));
  }

  void save(Ledger ledger, SealState chain) {
    checkpoints.write(ledger, chain, 0, /* unitOpen= */ false);
  }

  @Override
  public void close() {
    lock.close();
  }
}
