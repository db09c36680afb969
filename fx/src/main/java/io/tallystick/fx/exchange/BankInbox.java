package io.tallystick.fx.exchange;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.fx.exchange.BankFolders.Taken;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.file.FileNames;
import io.tallystick.program.file.WholeFile;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.inbox.QuietFiles;
import io.tallystick.program.inbox.Retries;
import io.tallystick.tables.ReadOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Captures the files of one bank, one after another. Not thread-safe. */
final class BankInbox implements MemberFolders.Inbox, Closeable {
  /**
   * Largest file. The first pass, which detects the columns, cannot be interrupted by other banks.
   */
  static final long FILE_BYTES_MAX = 1L << 28;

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

  private RunningCapture running;

  /**
   * The folders of one bank.
   *
   * @param taken receives the result of each file
   */
  BankInbox(
      Path folder, String bank, FileCapture capture, InstantSource clock, Consumer<Taken> taken) {
    this.in = folder.resolve("in").resolve(bank);
    this.out = folder.resolve("out").resolve(bank);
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
      files = MemberFolders.visible(in);
    } catch (IOException e) {
      fail(in, e);
      return false;
    }
    quiet.retain(files);
    retries.forgetIf(file -> !files.contains(file));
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
    if (!files.contains(current)) {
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
    String reason = "it could not be read or answered (" + failure + ") and will be retried";
    if (retries.failed(file, reason)) {
      taken.accept(new Taken(file, Optional.empty(), reason));
    }
  }

  private boolean isDue(Path file) throws IOException {
    return retries.isDue(file) && quiet.isComplete(file);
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
        taken = new Taken(file, Optional.of(outcome.counts()), "");
      }
      Files.deleteIfExists(refusal(file));
    } catch (TallystickException refused) {
      if (refused.kind() != ErrorKind.INVALID) {
        throw refused;
      }
      String text = refused.code() + ": " + TerminalText.of(Failures.text(refused));
      WholeFile.write(
          refusal(file), stream -> stream.write((text + '\n').getBytes(StandardCharsets.UTF_8)));
      taken = new Taken(file, Optional.empty(), text);
      Files.deleteIfExists(result(file));
    }
    abandon();
    moveToDone(file);
    retries.succeeded(file);
    return Optional.of(taken);
  }

  private void begin(Path file) throws IOException {
    abandon();
    if (Files.size(file) > FILE_BYTES_MAX) {
      throw TallystickException.of(
          ErrorKind.INVALID,
          "file_too_large",
          "a file has at most " + FILE_BYTES_MAX / (1 << 20) + " MiB: split it");
    }
    running = capture.begin(file, Optional.of(bank), ReadOptions.AUTOMATIC);
    current = file;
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
  private Path result(Path file) {
    return FileNames.of(out, "", file, ".result.csv");
  }

  private Path refusal(Path file) {
    return FileNames.of(out, "", file, ".refused.txt");
  }

  /** Keeps an earlier file of the same name: the later one is prefixed with the time. */
  private void moveToDone(Path file) throws IOException {
    Path target = Files.createDirectories(done).resolve(file.getFileName());
    if (Files.exists(target)) {
      target = FileNames.of(done, clock.millis() + "-", file, "");
    }
    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public void close() {
    abandon();
  }
}
