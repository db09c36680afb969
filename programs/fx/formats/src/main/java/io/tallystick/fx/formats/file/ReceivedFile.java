package io.tallystick.fx.formats.file;

import io.tallystick.base.WholeFile;
import io.tallystick.program.file.FileNames;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFile.Version;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A file in a bank's folder, and the desk's copy of it. The copy is captured, since the file is
 * read several times and the bank can still change it.
 */
final class ReceivedFile {
  /**
   * Largest file. The first pass, which detects the columns, cannot be interrupted by other banks.
   */
  private static final long BYTES_MAX = 1L << 28;

  /** In {@code done/BANK}: holds the copy that is being captured. */
  private static final String CAPTURING = ".capturing";

  /**
   * In {@code done/BANK}: a numbered folder for each copy whose changes wait. These copies survive
   * a restart, since the bank may have replaced the file with the one that brings the trade.
   */
  private static final String WAITING = ".waiting";

  private static final int COMPARED_BYTES = 1 << 16;

  private final Path file;
  private final Path done;

  /** The version that was copied; empty if the bank has replaced or removed it. */
  private final Optional<Version> version;

  private Path copy;

  private ReceivedFile(Path file, Path done, Optional<Version> version, Path copy) {
    this.file = file;
    this.done = done;
    this.version = version;
    this.copy = copy;
  }

  /** The present version of a file, not yet copied; empty for a folder or a removed file. */
  static Optional<ReceivedFile> at(Path file, Path done) throws IOException {
    try {
      BasicFileAttributes entry = MemberFile.attributes(file);
      Path copy = done.resolve(CAPTURING).resolve(file.getFileName());
      return entry.isDirectory()
          ? Optional.empty()
          : Optional.of(new ReceivedFile(file, done, Optional.of(Version.of(entry)), copy));
    } catch (NoSuchFileException removedBySender) {
      return Optional.empty();
    }
  }

  /** The files that {@link #keepWaiting} has kept, oldest first. */
  static List<ReceivedFile> waiting(Path in, Path done) throws IOException {
    List<ReceivedFile> files = new ArrayList<>();
    for (Path folder : MemberFolders.visible(done.resolve(WAITING))) {
      for (Path copy : MemberFolders.visible(folder)) {
        Path file = in.resolve(copy.getFileName());
        files.add(new ReceivedFile(file, done, original(file, copy), copy));
      }
    }
    return files;
  }

  private static Optional<Version> original(Path file, Path copy) throws IOException {
    try {
      BasicFileAttributes entry = MemberFile.attributes(file);
      if (!entry.isRegularFile() || entry.size() != Files.size(copy)) {
        return Optional.empty();
      }
      try (MemberFile content = MemberFile.open(file, BYTES_MAX);
          InputStream theirs = content.read();
          InputStream ours = Files.newInputStream(copy)) {
        return areEqual(theirs, ours) ? Optional.of(content.version()) : Optional.empty();
      }
    } catch (NoSuchFileException | MemberFile.Changed replaced) {
      return Optional.empty();
    }
  }

  private static boolean areEqual(InputStream one, InputStream other) throws IOException {
    byte[] bytes;
    do {
      bytes = one.readNBytes(COMPARED_BYTES);
      if (!Arrays.equals(bytes, other.readNBytes(COMPARED_BYTES))) {
        return false;
      }
    } while (bytes.length > 0);
    return true;
  }

  Path file() {
    return file;
  }

  /** When the bank wrote to it last. A kept copy is older than all files that are still unread. */
  Instant changed() {
    return isKept() ? Instant.MIN : version.orElseThrow().modified().toInstant();
  }

  /**
   * The copy, which is made unless it was kept.
   *
   * @throws MemberFile.Changed if the bank is still writing
   */
  Path copy() throws IOException {
    if (isKept()) {
      return copy;
    }
    for (Path left : MemberFolders.visible(copy.getParent())) {
      Files.delete(left);
    }
    try (MemberFile content = MemberFile.open(file, BYTES_MAX);
        InputStream bytes = content.read()) {
      Files.createDirectories(copy.getParent());
      Files.copy(bytes, copy);
      if (!isInPlace()) {
        throw new MemberFile.Changed();
      }
    }
    return copy;
  }

  /** Whether the bank's folder still has this version. */
  boolean isInPlace() throws IOException {
    return version.isPresent() && version.get().isAt(file);
  }

  /** Whether the copy survives a restart. */
  boolean isKept() {
    return copy.startsWith(done.resolve(WAITING));
  }

  /** The number of a kept copy: the time in milliseconds at which it began to wait. */
  String keptAs() {
    return copy.getParent().getFileName().toString();
  }

  /** Whether another server with the same folder has finished the kept copy. */
  boolean isFinishedElsewhere() {
    return isKept() && Files.notExists(copy);
  }

  /** Keeps the copy until {@link #moveToDone}. */
  void keepWaiting(Instant now) throws IOException {
    if (isKept()) {
      return;
    }
    Path waiting = Files.createDirectories(done.resolve(WAITING));
    Path folder =
        Files.createDirectory(unused(now, number -> waiting.resolve(Long.toString(number))));
    moveCopy(folder.resolve(file.getFileName()));
    WholeFile.force(waiting);
  }

  /**
   * Keeps what was captured. An earlier file of the same name stays: the later one is prefixed with
   * the time. If the bank has sent another version meanwhile, that remains to be captured.
   */
  void moveToDone(InstantSource clock) throws IOException {
    Path target = Files.createDirectories(done).resolve(file.getFileName());
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      target = unused(clock.instant(), number -> FileNames.of(done, number + "-", file, ""));
    }
    if (Files.exists(copy)) {
      moveCopy(target);
    } else if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && isInPlace()) {
      // Too large to be copied.
      Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    }
    if (isInPlace()) {
      Files.delete(file);
    }
  }

  private void moveCopy(Path target) throws IOException {
    WholeFile.force(copy);
    Files.move(copy, target, StandardCopyOption.ATOMIC_MOVE);
    Path folder = copy.getParent();
    copy = target;
    Files.delete(folder);
    WholeFile.force(target.getParent());
  }

  /** The path of the first millisecond from now on that has none yet. */
  private static Path unused(Instant now, LongFunction<Path> path) {
    long number = now.toEpochMilli();
    while (Files.exists(path.apply(number), LinkOption.NOFOLLOW_LINKS)) {
      number++;
    }
    return path.apply(number);
  }
}
