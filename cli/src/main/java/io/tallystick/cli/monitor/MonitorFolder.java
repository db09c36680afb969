package io.tallystick.cli.monitor;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.cli.error.CommandError;
import io.tallystick.cli.monitor.LogMonitor.Fault;
import io.tallystick.ledger.Ledger;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.recovery.verify.OfflineVerify;
import io.tallystick.storage.folder.Checkpoints;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.transparency.error.TransparencyError;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** State that a monitor keeps between runs: the log's keys, and the verified ledger. */
public final class MonitorFolder implements AutoCloseable {
  private static final Pattern SET_ASIDE = Pattern.compile("checkpoint-([0-9]{1,18})\\.bad");

  private final Path verified;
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
    this.verified = folder.resolve("verified");
    this.checkpoints = Checkpoints.open(verified);
    if (!named.isEmpty()) {
      keys = List.copyOf(named);
    } else if (areKeysNew) {
      keys = shown.get().lines().map(VerifierKey::parse).toList();
    } else {
      keys = storedKeys(keysFile);
    }
    if (keys.isEmpty()) {
      throw ToolkitError.LOG_UNSIGNED.error("This server signs no checkpoints; see status");
    }
    Files.writeString(keysFile, keys.stream().map(key -> key + "\n").collect(Collectors.joining()));
  }

  private static List<VerifierKey> storedKeys(Path file) throws IOException {
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    try {
      // An empty file yields one empty line, which is no key.
      return Stream.of(text.strip().split("\\s+")).map(VerifierKey::parse).toList();
    } catch (TallystickException e) {
      throw CommandError.LOG_KEYS_DAMAGED.error(
          file + " is damaged. Name the log's keys with --log-key.", e);
    }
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
                TransparencyError.LOG_NOT_TRUSTED.code(),
                "the checkpoint of "
                    + signed.origin()
                    + " has no signature by a key in "
                    + keysFile));
  }

  /** Fails if damage has erased verified history: the monitor would accept another in its place. */
  Verified restore() {
    Optional<RecoveredLedger> kept = checkpoints.restore(OfflineVerify.noLookup());
    long height = kept.map(found -> found.chain().head().height()).orElse(0L);
    long damaged = damagedHeight();
    if (damaged > height) {
      throw CommandError.MONITOR_STATE_DAMAGED.error(
          "The state in "
              + verified
              + " is damaged, so a change to the batches "
              + (height + 1)
              + " to "
              + damaged
              + " would go unnoticed.");
    }
    return new Verified(
        kept.map(RecoveredLedger::ledger).orElseGet(OfflineVerify::emptyLedger),
        kept.map(RecoveredLedger::chain));
  }

  /** Height of the newest state that this or an earlier run found damaged; 0 if there is none. */
  private long damagedHeight() {
    try (Stream<Path> files = Files.list(verified)) {
      return files
          .map(file -> SET_ASIDE.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToLong(name -> Long.parseLong(name.group(1)))
          .max()
          .orElse(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void save(Ledger ledger, SealState chain) {
    checkpoints.write(ledger, chain, 0, /* unitOpen= */ false);
  }

  @Override
  public void close() {
    lock.close();
  }
}
