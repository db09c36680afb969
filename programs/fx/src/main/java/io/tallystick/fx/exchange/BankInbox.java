package io.tallystick.fx.exchange;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.fx.exchange.BankFolders.Taken;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.file.FileNames;
import io.tallystick.program.file.WholeFile;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFile.Version;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.inbox.QuietFiles;
import io.tallystick.program.inbox.Retries;
import io.tallystick.tables.ReadOptions;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Captures the files of one bank, one after another. Not thread-safe. */
final class BankInbox implements MemberFolders.Inbox, Closeable {
  /**
   * Largest file. The first pass, which detects the columns, cannot be interrupted by other banks.
   */
  static final long FILE_BYTES_MAX = 1L << 28;

  /** In {@code done/BANK}: holds the copy that is being captured. */
  private static final String COPIES = ".capturing";

  private final Path in;
  private final Path out;
  private final Path done;
  private final String bank;
  private final FileCapture capture;
  private final InstantSource clock;

  private final Consumer<Taken> taken;
  private final QuietFiles quiet;

  /** Files that could not be read or answered, and the folder if it could not be listed. */
  private final Retries<Path> retries;

  /** The file being captured, or null. */
  private Path current;

  /** The version of the current file that was copied. */
  private Version version;

  private RunningCapture running;

  /**
   * The folders of one bank.
   *
   * @param taken receives the result of each file
   */
  BankInbox(
      Path folder, String bank, FileCapture capture, InstantSource clock, Consumer<Taken> taken) {
    this.in = folder.resolve("in");
    this.out = folder.resolve("out");
    this.done = folder.resolve("done").resolve(bank);
    this.bank = bank;
    this.capture = capture;
    this.clock = clock;
    this.taken = taken;
    this.quiet = new QuietFiles(clock);
    this.retries = new Retries<>(clock);
  }

  /**
   * Captures files until the turn ends, but at least a part of one.
   *
   * @return whether files remain that can be captured now
   */
  @Override
  public boolean run(Instant until) {
    List<Path> files;
    try {
      files =
          MemberFolders.entries(in, bank).stream()
              .filter(file -> !MemberFolders.isHidden(file))
              .toList();
    } catch (IOException e) {
      fail(in.resolve(bank), e);
      return false;
    }
    quiet.retain(files);
    Set<Path> present = new HashSet<>(files);
    retries.forgetIf(file -> !present.contains(file));
    for (Path file : currentFirst(files)) {
      boolean isOver = !takeArrived(file, until);
      if (isOver || !clock.instant().isBefore(until)) {
        return isOver || files.size() > 1;
      }
    }
    return false;
  }

  /** Puts the file being captured first, whatever its name. */
  private List<Path> currentFirst(List<Path> files) {
    if (current == null || !files.contains(current)) {
      abandon();
      return files;
    }
    List<Path> ordered = new ArrayList<>(files);
    ordered.remove(current);
    ordered.add(0, current);
    return ordered;
  }

  /** Returns whether the file is finished; if not, its capture continues in the next turn. */
  private boolean takeArrived(Path file, Instant until) {
    try {
      if (!file.equals(current) && !isDue(file)) {
        return true;
      }
      Optional<Taken> outcome = capture(file, until);
      outcome.ifPresent(taken);
      return outcome.isPresent();
    } catch (MemberFile.Changed stillWritten) {
      abandon();
      return true;
    } catch (IOException | RuntimeException e) {
      abandon();
      if (Failures.isOutage(e)) {
        throw (RuntimeException) e;
      }
      fail(file, e);
      return true;
    }
  }

  /** Reports each failure once. Other files are not affected. */
  private void fail(Path file, Exception failure) {
    String reason =
        "it could not be read or answered ("
            + failure
            + ") and will be retried. Trades that were captured from it stay captured";
    if (retries.failed(file, reason)) {
      taken.accept(new Taken(file, Optional.empty(), reason, /* isRetried= */ true));
    }
  }

  private boolean isDue(Path file) throws IOException {
    try {
      BasicFileAttributes entry = MemberFile.attributes(file);
      return retries.isDue(file)
          && (entry.isRegularFile() ? quiet.isComplete(file) : !entry.isDirectory());
    } catch (NoSuchFileException removedBySender) {
      return false;
    }
  }

  /** The result of a file; empty if the turn ended before it was complete. */
  private Optional<Taken> capture(Path file, Instant until) throws IOException {
    Taken taken;
    try {
      if (!file.equals(current)) {
        begin(file);
      }
      while (running.next()) {
        if (!clock.instant().isBefore(until)) {
          return Optional.empty();
        }
      }
      try (CapturedFile outcome = running.finish()) {
        outcome.write(result(file));
        taken = new Taken(file, Optional.of(outcome.counts()), "", /* isRetried= */ false);
      }
      Files.deleteIfExists(refusal(file));
    } catch (TallystickException refused) {
      if (refused.kind() != ErrorKind.INVALID) {
        throw refused;
      }
      String text = refused.code() + ": " + TerminalText.of(Failures.text(refused));
      WholeFile.write(
          refusal(file), stream -> stream.write((text + '\n').getBytes(StandardCharsets.UTF_8)));
      taken = new Taken(file, Optional.empty(), text, /* isRetried= */ false);
      Files.deleteIfExists(result(file));
    }
    moveToDone(file);
    abandon();
    retries.succeeded(file);
    return Optional.of(taken);
  }

  /** Captures a copy, since the file is read several times and the bank can still change it. */
  private void begin(Path file) throws IOException {
    abandon();
    // Nothing is captured for a bank that cannot receive the result.
    MemberFolders.of(out, bank);
    for (Path left : MemberFolders.visible(done.resolve(COPIES))) {
      Files.delete(left);
    }
    version = Version.of(MemberFile.attributes(file));
    try (MemberFile content = MemberFile.open(file, FILE_BYTES_MAX);
        InputStream bytes = content.read()) {
      Files.createDirectories(done.resolve(COPIES));
      Files.copy(bytes, copy(file));
      if (!version.isAt(file)) {
        throw new MemberFile.Changed();
      }
    }
    running = capture.begin(copy(file), Optional.of(bank), ReadOptions.AUTOMATIC);
    current = file;
  }

  private Path copy(Path file) {
    return done.resolve(COPIES).resolve(file.getFileName());
  }

  private void abandon() {
    current = null;
    if (running != null) {
      try {
        running.close();
      } catch (IOException onlyTemporaryFiles) {
        // Only temporary files are left behind.
      }
      running = null;
    }
  }

  /** A file has either a result or a refusal: the latest answer replaces the other. */
  private Path result(Path file) throws IOException {
    return FileNames.of(MemberFolders.of(out, bank), "", file, ".result.csv");
  }

  private Path refusal(Path file) throws IOException {
    return FileNames.of(MemberFolders.of(out, bank), "", file, ".refused.txt");
  }

  /**
   * Keeps what was captured. An earlier file of the same name stays: the later one is prefixed with
   * the time. If the bank has sent another version meanwhile, that remains to be captured.
   */
  private void moveToDone(Path file) throws IOException {
    Path target = Files.createDirectories(done).resolve(file.getFileName());
    if (Files.exists(target)) {
      target = FileNames.of(done, clock.millis() + "-", file, "");
    }
    if (Files.exists(copy(file))) {
      WholeFile.force(copy(file));
      Files.move(copy(file), target, StandardCopyOption.ATOMIC_MOVE);
      Files.delete(done.resolve(COPIES));
      WholeFile.force(done);
    } else if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && version.isAt(file)) {
      // Too large to be copied.
      Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    }
    if (version.isAt(file)) {
      Files.delete(file);
    }
  }

  @Override
  public void close() {
    abandon();
  }
}
