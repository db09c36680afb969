package io.tallystick.program.console;

import io.tallystick.base.TallystickException;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Statements and result files that readers of the pages can save. Members may be able to write to
 * their folders, so links are never followed.
 */
public final class Downloads {
  private static final long BYTES_MAX = 512L << 20;
  private static final int ROWS = 10;

  /** Hidden files and folders are the program's own. */
  private static final Pattern FOLDER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  /** Not clearing files, which contain card numbers. */
  private static final Pattern FILE =
      Pattern.compile("[^./\\\\\\p{Cc}][^/\\\\\\p{Cc}]*\\.(csv|xml|result|refused|disputes)");

  private record Entry(Cell link, long bytes, Instant written) {}

  private final Path root;

  /**
   * @param root has a folder for each member
   */
  public Downloads(Path root) {
    this.root = root;
  }

  /** A link that saves a file. */
  public Cell link(String folder, String file) {
    return Cell.text(file).to("file:" + Address.of(folder, file));
  }

  /** The files of a folder, newest first. */
  private List<Entry> entries(String folder) throws IOException {
    List<Entry> entries = new ArrayList<>();
    for (Path file : MemberFolders.entries(root, folder)) {
      entry(folder, file, entries);
    }
    entries.sort(Comparator.comparing(Entry::written).reversed());
    return entries;
  }

  private void entry(String folder, Path file, List<Entry> entries) throws IOException {
    String fileName = file.getFileName().toString();
    if (!FILE.matcher(fileName).matches()) {
      return;
    }
    try {
      BasicFileAttributes attributes = MemberFile.attributes(file);
      if (attributes.isRegularFile()) {
        entries.add(
            new Entry(
                link(folder, fileName),
                attributes.size(),
                attributes.lastModifiedTime().toInstant()));
      }
    } catch (NoSuchFileException collected) {
      // The member has removed it since the folder was listed.
    }
  }

  /** A member's files, or why they cannot be listed. */
  public Table<?> table(String member, PageClock clock) {
    try {
      return table(entries(member), clock).orElse("No file was found.");
    } catch (IOException e) {
      // A member has no folder before its first file.
      boolean isNew = e instanceof NoSuchFileException && Files.isDirectory(root);
      return table(List.of(), clock).orElse(isNew ? "No file was found." : unreadable(e));
    }
  }

  /** The cause and the remedy of a failure to read members' files, in two sentences. */
  public static String unreadable(IOException failure) {
    return "The files cannot be read (%s). Check that the disk is mounted, and that the server's user may read the folder."
        .formatted(Failures.ofFile(failure));
  }

  private static Table<Entry> table(List<Entry> entries, PageClock clock) {
    return new Table<>("downloads", "Statements and result files", entries)
        .text("File", Entry::link)
        .text("Written", entry -> clock.at(entry.written()))
        .number("Bytes", entry -> Cell.count(entry.bytes()))
        .rowsPerPage(ROWS);
  }

  /**
   * Opens a file.
   *
   * @throws TallystickException NOT_FOUND for any other name; INVALID for a link or a huge file
   */
  MemberFile open(String member, String file) {
    if (!FOLDER.matcher(member).matches() || !FILE.matcher(file).matches()) {
      throw ConsolePage.notFound("such file");
    }
    try {
      return MemberFile.open(MemberFolders.of(root, member).resolve(file), BYTES_MAX);
    } catch (NoSuchFileException missing) {
      throw ConsolePage.notFound("file " + file + " of " + member);
    } catch (IOException e) {
      throw ProgramError.PATH_UNKNOWN.error(unreadable(e), e);
    }
  }
}
