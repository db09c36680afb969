package io.tallystick.storage.folder;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.storage.error.StorageError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a damaged log by a repaired one. After a crash at any point, there is either the damaged
 * log, which can be repaired again, or the repaired one.
 *
 * <p>The repaired log is created in {@code log.healing}; the file {@code healed} in it, written
 * last, marks it as complete. Then {@code log} is renamed to {@code log.damaged-N}, and {@code
 * log.healing} to {@code log}.
 */
public final class LogFolders {
  private static final Logger LOG = LoggerFactory.getLogger(LogFolders.class);
  private static final String NOTE = "healed";
  private static final String DAMAGED = "log.damaged-";

  private final FileAccess files;
  private final Path root;
  private final Path log;
  private final Path healing;

  public LogFolders(NodeFolder folder) {
    this(folder, FileAccess.standard());
  }

  public LogFolders(NodeFolder folder, FileAccess files) {
    this.files = files;
    this.root = folder.root();
    this.log = folder.log();
    this.healing = folder.root().resolve("log.healing");
  }

  /**
   * Completes a replacement interrupted by a crash: a complete repaired log takes its place if the
   * damaged one has been moved away; one that is not needed or incomplete is deleted.
   */
  public void finishInterrupted() {
    if (!Files.exists(healing)) {
      return;
    }
    if (Files.exists(log)) {
      removeTree(healing);
      return;
    }
    Optional<byte[]> note = ChecksummedFile.read(files, healing.resolve(NOTE));
    if (note.isEmpty()) {
      throw StorageError.LOG_FOLDER_MISSING.error(
          "The folder "
              + log
              + " is missing and "
              + healing
              + " is incomplete; restore the log from a copy ("
              + DAMAGED
              + "N is the damaged one), or run recover");
    }
    move(healing, log);
    LOG.warn("completed an interrupted repair of the log: {}", text(note.get()));
  }

  /**
   * Keeps one of several replicas from participating without its log, which contains its
   * acknowledgements and votes: with its vote the others could elect a leader that lacks settled
   * entries.
   *
   * @param storedHeight of the newest sealed batch
   * @param restoredHeight batches up to this height were never in a log, see {@link GroupIdentity}
   * @throws TallystickException DAMAGED ({@code log_ends_early}) if there are later batches but no
   *     log
   */
  public void requireLogOf(long storedHeight, long restoredHeight) {
    if (storedHeight > restoredHeight && !hasFiles(log)) {
      throw OrderingError.LOG_ENDS_EARLY.error(
          "There is no log in "
              + log
              + ", but batches up to height "
              + storedHeight
              + " are stored: this replica's acknowledgements and votes are lost with its log. Restore"
              + " the log, or run recover --apply with this node's options: while a majority runs, it sets the files of "
              + root
              + " aside, and the node then copies everything from the others and regains its vote");
    }
  }

  /** Whether a folder exists and is not empty. */
  public static boolean hasFiles(Path folder) {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.findAny().isPresent();
    } catch (IOException e) {
      throw StorageFailure.reading(folder, e);
    }
  }

  /** Whether a crash interrupted a repair. */
  public boolean isUnfinished() {
    return Files.exists(healing);
  }

  /** An empty folder for the repaired log. */
  Path begin() {
    removeTree(healing);
    try {
      files.makeFolder(healing);
      files.forceFolder(root);
    } catch (IOException e) {
      throw StorageFailure.writing(healing, e);
    }
    return healing;
  }

  /**
   * Puts the repaired log, which must be durable, in place.
   *
   * @param note describes the damage and the repair; stored with the log
   * @return folder of the damaged log
   */
  Path replace(String note) {
    ChecksummedFile.write(files, healing.resolve(NOTE), note.getBytes(StandardCharsets.UTF_8));
    Path kept = unused();
    move(log, kept);
    move(healing, log);
    return kept;
  }

  private Path unused() {
    int number = 1;
    while (Files.exists(root.resolve(DAMAGED + number))) {
      number++;
    }
    return root.resolve(DAMAGED + number);
  }

  private void move(Path from, Path to) {
    try {
      files.replace(from, to);
      files.forceFolder(root);
    } catch (IOException e) {
      throw StorageFailure.writing(to, e);
    }
  }

  /** Logs that were set aside, and remains of an interrupted repair. */
  public List<Path> leftovers() {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(root)) {
      return all.filter(
              path ->
                  path.equals(healing)
                      || path.getFileName().toString().startsWith(DAMAGED)
                      || path.getFileName().toString().startsWith(EpochFiles.RETIRED_LOG))
          .toList();
    } catch (IOException e) {
      throw StorageFailure.reading(root, e);
    }
  }

  private static String text(byte[] note) {
    return new String(note, StandardCharsets.UTF_8);
  }

  private static void removeTree(Path top) {
    try {
      FileTree.remove(top);
    } catch (IOException e) {
      throw StorageFailure.writing(top, e);
    }
  }
}
