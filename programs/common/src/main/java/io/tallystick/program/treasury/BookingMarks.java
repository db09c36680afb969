package io.tallystick.program.treasury;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.BookingMissed;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Detects an old copy of the node's folder, on which members would be paid again. Before a pay-out
 * is ordered or reported, its booking is marked on disk by an empty file, {@code
 * PROGRAM-CLUSTER-EPOCH-TIME-ID}.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>A mark follows its booking, so a ledger that lacks the booking has gone back.
 *   <li>A history that has a booking has all earlier ones, so a mark replaces the earlier marks.
 *   <li>One copy of the mark is outside the node's folder, and does not go back with it.
 * </ol>
 */
public final class BookingMarks {
  private static final String FOLDER = ".tallystick-booked";

  private static final Pattern NAME =
      Pattern.compile("(.+)-([0-9]{1,18})-([0-9]{1,19})-([0-9a-f]{32})");

  private final Ledger ledger;
  private final String program;
  private final Movement none;
  private final Path home;
  private final List<Path> others;

  /**
   * @param series the program and the ledger
   * @param epoch of the last recovery when it was written
   */
  private record Mark(Path file, String series, long epoch, long bookedNs, Id id) {
    static Optional<Mark> of(Path file) {
      return Optional.of(NAME.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(
              name ->
                  new Mark(
                      file,
                      name.group(1),
                      Long.parseLong(name.group(2)),
                      Long.parseUnsignedLong(name.group(3)),
                      Id.parse("0x" + name.group(4), Id.OPERATOR)));
    }

    /** By time too, because the recovery of an old copy can repeat an epoch's number. */
    boolean isBefore(Restore restore) {
      return epoch < restore.epoch() || restore.covers(bookedNs);
    }
  }

  /**
   * @param none the program's movement of 0
   * @param home the folder in which the marks have theirs
   * @param others folders that other processes may have had as {@code home}; they are only read
   */
  public BookingMarks(Ledger ledger, String program, Movement none, Path home, List<Path> others) {
    this.ledger = ledger;
    this.program = program;
    this.none = none;
    this.home = home.toAbsolutePath();
    this.others = others;
  }

  /** The booking that a process has found to be missing since the last recovery. */
  public static Optional<BookingMissed> missed(Ledger ledger, String program) {
    return ledger.find(missedId(ledger, program)).flatMap(BookingMissed::read);
  }

  private static Id missedId(Ledger ledger, String program) {
    return BookingMissed.id(program, Restores.lastRestore(ledger.epoch()));
  }

  /**
   * Precedes every booking and every file.
   *
   * @throws TallystickException {@code ledger_outdated}
   */
  public void requireBookings() throws IOException {
    Optional<BookingMissed> missed = missed(ledger, program);
    if (missed.isEmpty()) {
      missed = findMissed();
      // Commands in other folders have no marks.
      missed.ifPresent(
          found -> {
            Posting row = Posting.of(missedId(ledger, program), found.code(), none);
            ledger.submit(List.of(row.with(found.note()))).join();
          });
    }
    if (missed.isPresent()) {
      throw ProgramError.LEDGER_OUTDATED.error(
          missed.get().text()
              + " Its node runs on an old copy of the data folder, so nothing is paid out. Stop the"
              + " node. Put the current folder back, or run ./tallystick recover --keep-source FOLDER:"
              + " see docs/operate/recovery.md#restore-a-copy-of-the-data-folder");
    }
  }

  private Optional<BookingMissed> findMissed() throws IOException {
    List<Mark> marks = new ArrayList<>();
    for (Path folder : folders()) {
      marks.addAll(read(folder));
    }
    for (Path other : others) {
      marks.addAll(read(other.resolve(FOLDER)));
    }
    String series = marks.isEmpty() ? "" : series();
    return marks.stream()
        .filter(mark -> mark.series().equals(series) && !isBooked(mark))
        .filter(mark -> ledger.lastRestore().filter(mark::isBefore).isEmpty())
        .findFirst()
        .map(mark -> new BookingMissed(mark.bookedNs()));
  }

  private boolean isBooked(Mark mark) {
    return ledger.find(mark.id()).filter(row -> row.timestampNs() == mark.bookedNs()).isPresent();
  }

  /**
   * Refuses a booking whose mark could not leave the node's folder.
   *
   * @throws TallystickException {@code folder_within_node}
   */
  public void requirePlace() throws IOException {
    Optional<Path> beside = besideNode();
    if (beside.isPresent()
        && !Files.isWritable(
            Files.exists(beside.get()) ? beside.get() : beside.get().getParent())) {
      throw ProgramError.FOLDER_WITHIN_NODE.error(
          ("%s is within a node's data folder, so pay-outs are recorded in %s, which this user"
                  + " cannot write. Create that folder for this user, or move the program's folder")
              .formatted(home, beside.get()));
    }
  }

  /** Durable on return. Has no effect if the transfer is not booked. */
  public void mark(Id id) throws IOException {
    Optional<Settled> booking = ledger.find(id);
    if (booking.isEmpty()) {
      return;
    }
    long bookedNs = booking.get().timestampNs();
    String series = series();
    String name =
        series
            + '-'
            + Restores.lastRestore(ledger.epoch())
            + '-'
            + bookedNs
            + '-'
            + KeyedIds.hex(id);
    for (Path folder : folders()) {
      WholeFile.write(folder.resolve(name), out -> {});
      for (Mark earlier : read(folder)) {
        if (earlier.series().equals(series) && earlier.bookedNs() < bookedNs) {
          Files.deleteIfExists(earlier.file());
        }
      }
    }
  }

  private String series() {
    return program + '-' + ledger.identity().clusterId();
  }

  private static List<Mark> read(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.flatMap(file -> Mark.of(file).stream()).toList();
    }
  }

  /** The first moves with the program's folder. */
  private List<Path> folders() throws IOException {
    return Stream.concat(Stream.of(home.resolve(FOLDER)), besideNode().stream()).toList();
  }

  /** Present if the program's folder is within a node's, as {@code data/cards} is by default. */
  private Optional<Path> besideNode() throws IOException {
    Path existing = home;
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    return Stream.iterate(existing.toRealPath(), path -> path.getParent() != null, Path::getParent)
        .filter(
            path -> Files.exists(path.resolve("group")) && Files.exists(path.resolve("segments")))
        .reduce((inner, outer) -> outer)
        .map(node -> node.resolveSibling(FOLDER));
  }
}
