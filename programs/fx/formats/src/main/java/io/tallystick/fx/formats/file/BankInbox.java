package io.tallystick.fx.formats.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.base.WholeFile;
import io.tallystick.fx.formats.file.BankFolders.Taken;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.file.FileNames;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.inbox.QuietFiles;
import io.tallystick.program.inbox.Retries;
import io.tallystick.tables.ReadOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Captures the files of one bank in the order of their last change. A file with a change whose
 * trade is missing is answered later, and the files after it go on. Not thread-safe.
 */
final class BankInbox implements MemberFolders.Inbox, Closeable {
  /** How long a change waits for its trade. A restart begins the wait again. */
  private static final Duration WAIT = Duration.ofMinutes(1);

  private static final String RESULT = ".result.csv";
  private static final String REFUSAL = ".refused.txt";

  private final Path in;
  private final Path out;
  private final Path done;
  private final String bank;
  private final FileCapture capture;
  private final InstantSource clock;

  private final Consumer<Taken> taken;
  private final QuietFiles quiet;
  private final WaitingChanges changes;

  /** Files that could not be read or answered, and the folder if it could not be listed. */
  private final Retries<Path> retries;

  /** Files that were read to their end and have changes that wait, oldest first. */
  private final Map<ReceivedFile, Waiting> waiting = new LinkedHashMap<>();

  /** Waiting files that have to be read again after a restart or a failure. */
  private final List<ReceivedFile> interrupted = new ArrayList<>();

  private boolean isResumed;

  /** The file being captured, or null. */
  private ReceivedFile current;

  private RunningCapture running;

  private record Waiting(RunningCapture capture, Instant deadline) {}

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
    this.changes = capture.waitingChanges();
    this.retries = new Retries<>(clock);
  }

  /**
   * Captures files until the turn ends, but at least a part of one.
   *
   * @return whether files remain that can be captured now
   */
  @Override
  public boolean run(Instant until) {
    List<ReceivedFile> files;
    try {
      files = unread();
    } catch (IOException e) {
      fail(in.resolve(bank), e);
      return false;
    }
    if (!waiting.isEmpty()) {
      changes.applyArrived();
      boolean isOver = !endWaits(readUpTo(files), until);
      answerWaiting();
      if (isOver) {
        return true;
      }
    }
    for (ReceivedFile file : files) {
      boolean isOver = !takeArrived(file, until);
      if (isOver || !clock.instant().isBefore(until)) {
        return isOver || files.size() > 1;
      }
    }
    return false;
  }

  /** The file being captured, the interrupted ones, then the others by time and name. */
  private List<ReceivedFile> unread() throws IOException {
    List<Path> entries =
        MemberFolders.entries(in, bank).stream()
            .filter(file -> !MemberFolders.isHidden(file))
            .toList();
    if (!isResumed) {
      interrupted.addAll(ReceivedFile.waiting(in.resolve(bank), done));
      isResumed = true;
    }
    interrupted.removeIf(ReceivedFile::isFinishedElsewhere);
    quiet.retain(entries);
    Set<Path> present = new HashSet<>(entries);
    interrupted.forEach(file -> present.add(file.file()));
    retries.forgetIf(file -> !present.contains(file));
    if (current != null && !present.contains(current.file())) {
      abandon();
    }
    List<ReceivedFile> files = new ArrayList<>(interrupted);
    if (current != null) {
      files.remove(current);
      files.add(0, current);
    }
    files.addAll(arrivals(entries));
    return files;
  }

  private List<ReceivedFile> arrivals(List<Path> entries) throws IOException {
    Set<Path> begun = new HashSet<>();
    List<ReceivedFile> kept = new ArrayList<>(interrupted);
    kept.addAll(waiting.keySet());
    for (ReceivedFile file : kept) {
      if (file.isInPlace()) {
        begun.add(file.file());
      }
    }
    if (current != null) {
      begun.add(current.file());
    }
    List<ReceivedFile> arrivals = new ArrayList<>();
    for (Path entry : entries) {
      if (!begun.contains(entry)) {
        ReceivedFile.at(entry, done).ifPresent(arrivals::add);
      }
    }
    arrivals.sort(Comparator.comparing(ReceivedFile::changed));
    return arrivals;
  }

  /** The time up to which all files were read. An unread one may still bring a missing trade. */
  private Instant readUpTo(List<ReceivedFile> unread) {
    Instant now = clock.instant();
    return unread.stream()
        .filter(file -> retries.isDue(file.file()))
        .map(ReceivedFile::changed)
        .filter(now::isAfter)
        .min(Comparator.naturalOrder())
        .orElse(now);
  }

  /** Returns whether all waits that are over were ended within the turn. */
  private boolean endWaits(Instant moment, Instant until) {
    for (Waiting file : waiting.values()) {
      while (!moment.isBefore(file.deadline) && file.capture.waitingChanges() > 0) {
        file.capture.stopWaiting();
        if (!clock.instant().isBefore(until)) {
          return false;
        }
      }
    }
    return true;
  }

  /** Answers the files whose changes no longer wait. */
  private void answerWaiting() {
    List<ReceivedFile> complete =
        waiting.entrySet().stream()
            .filter(file -> file.getValue().capture.waitingChanges() == 0)
            .map(Map.Entry::getKey)
            .toList();
    for (ReceivedFile file : complete) {
      try (RunningCapture finished = waiting.remove(file).capture) {
        answer(file, finished);
      } catch (IOException e) {
        if (file.isKept()) {
          interrupted.add(file);
        }
        fail(file.file(), e);
      }
    }
  }

  /** Returns whether the file was read; if not, its capture continues in the next turn. */
  private boolean takeArrived(ReceivedFile file, Instant until) {
    try {
      return (!file.equals(current) && !isDue(file)) || capture(file, until);
    } catch (MemberFile.Changed stillWritten) {
      abandon();
      return true;
    } catch (IOException | RuntimeException e) {
      abandon();
      if (Failures.isOutage(e)) {
        throw (RuntimeException) e;
      }
      fail(file.file(), e);
      return true;
    }
  }

  /** Reports each failure once. Other files are not affected. */
  private void fail(Path file, Exception failure) {
    String reason =
        "it could not be read or answered ("
            + Failures.line(failure)
            + ") and will be retried. Trades that were captured from it stay captured";
    if (retries.failed(file, reason)) {
      taken.accept(new Taken(file, Optional.empty(), reason, /* isRetried= */ true));
    }
  }

  private boolean isDue(ReceivedFile file) throws IOException {
    if (!retries.isDue(file.file())) {
      return false;
    }
    try {
      return file.isKept()
          || !MemberFile.attributes(file.file()).isRegularFile()
          || quiet.isComplete(file.file());
    } catch (NoSuchFileException removedBySender) {
      return false;
    }
  }

  /** Returns whether the file was read to its end before the turn ended. */
  private boolean capture(ReceivedFile file, Instant until) throws IOException {
    try {
      if (!file.equals(current)) {
        begin(file);
      }
      while (running.next()) {
        if (!clock.instant().isBefore(until)) {
          return false;
        }
      }
      answerWaiting();
      if (running.waitingChanges() > 0) {
        keepWaiting(file);
      } else {
        answer(file, running);
      }
    } catch (TallystickException refused) {
      if (refused.kind() != ErrorKind.INVALID) {
        throw refused;
      }
      refuse(file, refused);
    }
    interrupted.remove(file);
    abandon();
    return true;
  }

  private void begin(ReceivedFile file) throws IOException {
    abandon();
    // Nothing is captured for a bank that cannot receive the result.
    MemberFolders.of(out, bank);
    running = capture.begin(file.copy(), Optional.of(bank), ReadOptions.AUTOMATIC, changes);
    current = file;
  }

  private void keepWaiting(ReceivedFile file) throws IOException {
    Instant now = clock.instant();
    file.keepWaiting(now);
    String reason = "changes that wait up to a minute for their trade: " + running.waitingChanges();
    waiting.put(file, new Waiting(running, now.plus(WAIT)));
    running = null;
    taken.accept(new Taken(file.file(), Optional.empty(), reason, /* isRetried= */ true));
  }

  /** A file has either a result or a refusal: the latest answer replaces the other. */
  private void answer(ReceivedFile file, RunningCapture finished) throws IOException {
    String prefix = answerPrefix(file);
    try (CapturedFile outcome = finished.finish()) {
      outcome.write(answerFile(prefix, file, RESULT));
      Files.deleteIfExists(answerFile(prefix, file, REFUSAL));
      finish(file, Optional.of(outcome.counts()), "");
    }
  }

  private void refuse(ReceivedFile file, TallystickException refused) throws IOException {
    capture.refused(bank, file, refused);
    String prefix = answerPrefix(file);
    String text = refused.code() + ": " + TerminalText.of(Failures.text(refused));
    WholeFile.write(
        answerFile(prefix, file, REFUSAL),
        stream -> stream.write((text + '\n').getBytes(StandardCharsets.UTF_8)));
    Files.deleteIfExists(answerFile(prefix, file, RESULT));
    finish(file, Optional.empty(), text);
  }

  /** The answer to a file that was replaced while it waited must not replace its successor's. */
  private String answerPrefix(ReceivedFile file) throws IOException {
    return file.isKept() && !file.isInPlace() ? file.keptAs() + "-" : "";
  }

  private Path answerFile(String prefix, ReceivedFile file, String suffix) throws IOException {
    return FileNames.of(MemberFolders.of(out, bank), prefix, file.file(), suffix);
  }

  private void finish(ReceivedFile file, Optional<CapturedFile.Counts> counts, String refusal)
      throws IOException {
    file.moveToDone(clock);
    retries.succeeded(file.file());
    taken.accept(new Taken(file.file(), counts, refusal, /* isRetried= */ false));
  }

  private void abandon() {
    current = null;
    if (running != null) {
      discard(running);
      running = null;
    }
  }

  private static void discard(RunningCapture capture) {
    try {
      capture.close();
    } catch (IOException onlyTemporaryFiles) {
      // Only temporary files are left behind.
    }
  }

  @Override
  public void close() {
    abandon();
    waiting.values().forEach(file -> discard(file.capture));
    interrupted.addAll(waiting.keySet());
    waiting.clear();
  }
}
