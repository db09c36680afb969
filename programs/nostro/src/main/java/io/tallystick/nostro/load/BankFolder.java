package io.tallystick.nostro.load;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.file.FileNames;
import io.tallystick.program.file.IsoText;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.inbox.QuietFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * The folder {@code bank} of a server: received files stay in {@code in} until they are loaded,
 * then move to {@code done} or, with a file stating the reason, to {@code refused}.
 */
public final class BankFolder {
  private static final String REASON = ".reason.txt";

  /** Leaves room for the suffix within the 255 bytes of a file's name. */
  private static final int NAME_MAX = 200;

  /** Failures that a retry of the same file would repeat. */
  private static final Set<ErrorKind> REFUSALS =
      EnumSet.of(
          ErrorKind.INVALID, ErrorKind.UNPROCESSABLE, ErrorKind.TOO_LARGE, ErrorKind.INTERNAL);

  /** Receives the result of each file. */
  public interface Results {
    void loaded(String file, LoadedFile result);

    void refused(String file, TallystickException reason);
  }

  private record Loaded(Path file, MemberFile.Version read, LoadedFile result) {}

  private final Path folder;
  private final BankFileLoading loading;
  private final QuietFiles quiet;
  private final BankFolder.Results results;

  public BankFolder(
      Path folder, BankFileLoading loading, QuietFiles quiet, BankFolder.Results results) {
    this.folder = folder;
    this.loading = loading;
    this.quiet = quiet;
    this.results = results;
  }

  /** The folder of orders for the bank. */
  public static Path orders(Path folder) {
    return folder.resolve("out");
  }

  /** Loads all complete files, oldest first. A refused file does not stop the others. */
  public void run() throws IOException {
    Path in = Files.createDirectories(folder.resolve("in"));
    List<Path> found = MemberFolders.visible(in);
    quiet.retain(found);
    List<Path> files = new ArrayList<>();
    for (Path file : found) {
      if (quiet.isComplete(file)) {
        files.add(file);
      }
    }
    files.sort(Comparator.comparing(BankFolder::time));
    // Reported at the end, so that a page does not raise an alarm for the next one in the folder.
    List<Loaded> loaded = new ArrayList<>();
    try {
      for (Path file : files) {
        take(file, loaded);
      }
    } finally {
      for (Loaded one : loaded) {
        finish(one);
      }
    }
  }

  /** Whether a failure concerns one file, so that the next may still load. */
  public static boolean isRefusal(TallystickException failure) {
    return REFUSALS.contains(failure.kind());
  }

  /** A file that fails for a reason of its own must not keep the files after it from loading. */
  private LoadedFile load(Path file) throws NoSuchFileException {
    try {
      return loading.load(file);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (IOException
        | ArithmeticException
        | DateTimeException
        | IllegalArgumentException
        | IndexOutOfBoundsException
        | NoSuchElementException
        | NullPointerException e) {
      throw BankError.FILE_NOT_LOADED.error(
          "%s could not be loaded (%s). Loading it again books nothing twice"
              .formatted(file.getFileName(), e),
          e);
    }
  }

  private void take(Path file, List<Loaded> loaded) throws IOException {
    try {
      MemberFile.Version read = MemberFile.Version.of(MemberFile.attributes(file));
      try {
        LoadedFile result = load(file);
        loaded.forEach(earlier -> earlier.result.supersedeAlarms(result));
        loaded.add(new Loaded(file, read, result));
      } catch (TallystickException e) {
        if (!isRefusal(e)) {
          throw e;
        }
        refuse(file, read, e);
      }
    } catch (NoSuchFileException ignored) {
      // Another copy of the server has moved it.
    }
  }

  private void refuse(Path file, MemberFile.Version read, TallystickException reason)
      throws IOException {
    results.refused(file.getFileName().toString(), reason);
    Path target = unused(file, "refused");
    byte[] text = (reason.getMessage() + '\n').getBytes(StandardCharsets.UTF_8);
    WholeFile.write(reasonOf(target), out -> out.write(text));
    move(file, read, target);
  }

  private void finish(Loaded loaded) throws IOException {
    results.loaded(loaded.file.getFileName().toString(), loaded.result);
    try {
      move(loaded.file, loaded.read, unused(loaded.file, "done"));
    } catch (NoSuchFileException ignored) {
      // Another copy of the server has moved it.
    }
  }

  /** The bank may have sent another file under this name while the server was paused. */
  private static void move(Path file, MemberFile.Version read, Path target) throws IOException {
    if (read.isAt(file)) {
      Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private static Path reasonOf(Path file) {
    return file.resolveSibling(IsoText.of(file.getFileName().toString(), NAME_MAX) + REASON);
  }

  private static Instant time(Path file) {
    try {
      return Files.getLastModifiedTime(file).toInstant();
    } catch (IOException gone) {
      return Instant.MAX;
    }
  }

  /**
   * Banks use a name again, and each file is evidence. A later one is prefixed with the time of its
   * last change in milliseconds, or with the next number that is free.
   */
  private Path unused(Path file, String to) throws IOException {
    Path place = Files.createDirectories(folder.resolve(to));
    Path target = place.resolve(file.getFileName());
    long number = Files.getLastModifiedTime(file).toMillis();
    while (Files.exists(target) || Files.exists(reasonOf(target))) {
      target = FileNames.of(place, number++ + "-", file, "");
    }
    return target;
  }
}
