package io.tallystick.cards.app.mailbox;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.cards.app.mailbox.Inbox.Arrived;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Notices to a member about refused files. A notice is deleted when a file with the same number, or
 * a later file sent after the notice, is accepted. Members can change their notices, so the
 * operator's pages read a copy of the latest one from a folder that no member has.
 */
public final class RefusalNotices {
  private static final String ENDING = ".refused";
  private static final String COPIES = ".refusals";
  private static final Pattern NUMBERED = Pattern.compile(".*-([0-9]{1,9})\\.refused");

  private static final int NOTICE_BYTES_MAX = 1 << 16;

  private final Path folder;
  private final Path copies;
  private final InstantSource clock;

  /** The accepted file with the highest number; null before the first. */
  private Arrived accepted;

  /**
   * The notices of one member.
   *
   * @param out contains a folder for each member
   */
  RefusalNotices(Path out, String member, InstantSource clock) throws IOException {
    this.folder = MemberFolders.of(out, member);
    this.copies = out.resolve(COPIES).resolve(member);
    this.clock = clock;
  }

  /**
   * A notice to a member.
   *
   * @param sequence of the refused file; 0 if it had none
   * @param text the code of the refusal, a colon and its message
   */
  public record Notice(String member, int sequence, Instant written, String text) {}

  /**
   * A member's latest notice.
   *
   * @param out contains a folder for each member
   */
  public static Optional<Notice> latest(Path out, String member) throws IOException {
    try {
      Path latest = null;
      FileTime written = null;
      for (Path notice : notices(out.resolve(COPIES).resolve(member))) {
        FileTime time = MemberFile.attributes(notice).lastModifiedTime();
        if (written == null || time.compareTo(written) > 0) {
          latest = notice;
          written = time;
        }
      }
      return latest == null
          ? Optional.empty()
          : Optional.of(new Notice(member, number(latest), written.toInstant(), text(latest)));
    } catch (NoSuchFileException | TallystickException removedOrReplaced) {
      return Optional.empty();
    }
  }

  private static String text(Path notice) throws IOException {
    try (MemberFile file = MemberFile.open(notice, NOTICE_BYTES_MAX)) {
      return new String(file.peek(0, NOTICE_BYTES_MAX), StandardCharsets.UTF_8).strip();
    }
  }

  private static List<Path> notices(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(file -> file.toString().endsWith(ENDING))
          .limit(MemberFolders.ENTRIES_MAX)
          .toList();
    }
  }

  /** Writes the notice of a refused file. */
  void write(Arrived refused, TallystickException reason) throws IOException {
    // Not named after the file, whose name may contain a card number.
    String name =
        refused.header().map(Exchange::name).orElse("refused-" + clock.instant().toEpochMilli());
    String text = reason.code() + ": " + reason.getMessage() + '\n';
    for (Path earlier : notices(Files.createDirectories(copies))) {
      Files.deleteIfExists(earlier);
    }
    for (Path place : List.of(copies, folder)) {
      WholeFile.write(
          place.resolve(name + ENDING),
          stream -> stream.write(text.getBytes(StandardCharsets.UTF_8)));
    }
  }

  /** A file was accepted. */
  void accepted(Arrived file, FileHeader header) throws IOException {
    accepted = file;
    Files.deleteIfExists(folder.resolve(Exchange.name(header) + ENDING));
    Files.deleteIfExists(copies.resolve(Exchange.name(header) + ENDING));
  }

  /** Deletes the notices resolved by the accepted files. */
  void removeAnswered() throws IOException {
    if (accepted == null) {
      return;
    }
    removeAnswered(folder);
    if (Files.isDirectory(copies)) {
      removeAnswered(copies);
    }
  }

  private void removeAnswered(Path place) throws IOException {
    for (Path notice : notices(place)) {
      FileTime written = MemberFile.attributes(notice).lastModifiedTime();
      if (number(notice) <= accepted.sequence() && accepted.modified().compareTo(written) > 0) {
        Files.deleteIfExists(notice);
      }
    }
  }

  /** The number of the refused file; 0 if it had none. */
  private static int number(Path notice) {
    Matcher numbered = NUMBERED.matcher(notice.getFileName().toString());
    boolean isNumbered =
        numbered.matches() && !notice.getFileName().toString().startsWith("refused-");
    return isNumbered ? Integer.parseInt(numbered.group(1)) : 0;
  }
}
