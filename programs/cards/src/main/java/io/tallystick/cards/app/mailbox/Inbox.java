package io.tallystick.cards.app.mailbox;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FirstPass;
import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFile.Version;
import io.tallystick.program.inbox.MemberFolders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A member's folder of incoming files. Headers are cached until a file changes, so that thousands
 * of waiting files cost little. Not thread-safe.
 */
final class Inbox {
  /** Suffix of files being cleared, including those interrupted by a crash. */
  static final String TAKEN = ".taken";

  /** Largest file: about twenty million records. */
  private static final long FILE_BYTES_MAX = 1L << 32;

  /** Headers read between two checks of the clock. */
  private static final int HEADERS_AT_ONCE = 500;

  /** Hex digits of the SHA-256 at the end of a trailer. */
  private static final int DIGEST_DIGITS = 64;

  private static final Comparator<Arrived> ORDER =
      Comparator.comparingInt(Arrived::sequence)
          .thenComparing(arrived -> arrived.file().getFileName());

  private final Path in;
  private final String member;
  private final Map<Path, Arrived> known = new HashMap<>();

  Inbox(Path in, String member) {
    this.in = in;
    this.member = member;
  }

  /**
   * A file in the folder.
   *
   * @param header empty if the first line is not a header
   * @param isBegun whether the first line is complete, even if it is not a header; also true for
   *     what cannot be a clearing file at all
   */
  record Arrived(Path file, Optional<FileHeader> header, boolean isBegun, Version version) {
    /** When the sender wrote to it last. */
    FileTime modified() {
      return version.modified();
    }

    MemberFile open() throws IOException {
      return MemberFile.open(file, FILE_BYTES_MAX);
    }

    /** The file's sequence number; 0 without a header. */
    int sequence() {
      return header.map(FileHeader::sequence).orElse(0);
    }

    /** The file's sequence number if it is the member's; otherwise 0. */
    int sequenceOf(String member) {
      return header.filter(one -> one.member().equals(member)).map(FileHeader::sequence).orElse(0);
    }

    /** Whether the file has a first line and a complete trailer. */
    boolean isComplete() throws IOException {
      if (header.isEmpty()) {
        return isBegun;
      }
      try (MemberFile content = open()) {
        int endBytes = Tcf.TRAILER_BYTES_MAX + 2;
        byte[] end = content.peek(Math.max(0, content.version().bytes() - endBytes), endBytes);
        try {
          return endsWithTrailer(end);
        } finally {
          // It may contain card numbers.
          Arrays.fill(end, (byte) 0);
        }
      }
    }
  }

  /**
   * The files of the folder in the order of their sequence.
   *
   * @param isTurnOver checked while many new files are read
   * @return empty if the turn ended first; the next call continues
   * @throws TallystickException {@code member_folder_unusable}
   */
  Optional<List<Arrived>> files(BooleanSupplier isTurnOver) {
    List<Arrived> files = new ArrayList<>();
    try {
      List<Path> entries = MemberFolders.entries(in, member);
      known.keySet().retainAll(new HashSet<>(entries));
      int headers = 0;
      for (Path file : entries) {
        Arrived before = known.get(file);
        Optional<Arrived> now = isWhole(file) ? arrived(file, before) : Optional.empty();
        now.ifPresent(files::add);
        if (now.isPresent() && !now.get().equals(before)) {
          known.put(file, now.get());
          if (++headers % HEADERS_AT_ONCE == 0 && isTurnOver.getAsBoolean()) {
            return Optional.empty();
          }
        }
      }
    } catch (IOException e) {
      // Only the reason: a file's name may contain a card number.
      throw unusable(e instanceof FileSystemException named ? named.getReason() : null);
    }
    if (!files.isEmpty() && !Files.isWritable(in.resolve(member))) {
      // A file that cannot be deleted would be cleared repeatedly.
      throw unusable(null);
    }
    files.sort(ORDER);
    return Optional.of(files);
  }

  /** Empty for a folder, and for a file that the sender has deleted. */
  private static Optional<Arrived> arrived(Path file, Arrived before) throws IOException {
    try {
      BasicFileAttributes now = MemberFile.attributes(file);
      if (now.isDirectory()) {
        return Optional.empty();
      }
      Version version = Version.of(now);
      return Optional.of(
          before != null && before.version().equals(version) ? before : read(file, version));
    } catch (NoSuchFileException | MemberFile.Changed removed) {
      return Optional.empty();
    }
  }

  private static Arrived read(Path file, Version version) throws IOException {
    byte[] begin;
    try (MemberFile content = MemberFile.open(file, FILE_BYTES_MAX)) {
      begin = content.peek(0, Tcf.LINE_BYTES_MAX + 1);
    } catch (TallystickException refusedInItsTurn) {
      return new Arrived(file, Optional.empty(), true, version);
    }
    try {
      Optional<FileHeader> header = FirstPass.header(new ByteArrayInputStream(begin));
      return new Arrived(file, header, header.isPresent() || hasFirstLine(begin), version);
    } finally {
      Arrays.fill(begin, (byte) 0);
    }
  }

  /**
   * Whether the sender has written the first line. Some programs set a file's length first, so that
   * it briefly starts with zeros.
   */
  private static boolean hasFirstLine(byte[] begin) {
    boolean isLine = begin.length > Tcf.LINE_BYTES_MAX;
    for (byte one : begin) {
      isLine |= one == '\n';
    }
    return isLine && begin[0] != 0;
  }

  /** Whether the last non-empty line is a trailer with a complete digest. */
  private static boolean endsWithTrailer(byte[] end) {
    int to = end.length;
    while (to > 0 && (end[to - 1] == '\n' || end[to - 1] == '\r')) {
      to--;
    }
    int from = to;
    int digest = to;
    while (from > 0 && end[from - 1] != '\n') {
      from--;
      digest = digest == to && end[from] == '|' ? from + 1 : digest;
    }
    return to - from > 1
        && end[from] == 'T'
        && end[from + 1] == '|'
        && (to < end.length || to - digest >= DIGEST_DIGITS);
  }

  /** Excludes hidden files, which programs use while writing. */
  private static boolean isWhole(Path file) {
    return !MemberFolders.isHidden(file) || file.getFileName().toString().endsWith(TAKEN);
  }

  private TallystickException unusable(String reason) {
    Path folder = in.resolve(member);
    return ClearingError.MEMBER_FOLDER_UNUSABLE.error(
        reason == null
            ? "this program requires permission to read and delete files in " + folder
            : folder + ": " + reason);
  }
}
