package io.tallystick.cards.app.mailbox;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.app.mailbox.Inbox.Arrived;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.inbox.MemberFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Clears files from members' folders and writes the results to their output folders. */
public final class Exchange {
  /** A younger file may still be incomplete, or precede the file before it. */
  static final Duration ARRIVAL_MAX = Duration.ofMinutes(1);

  private final Path in;
  private final Path out;
  private final Outboxes outboxes;
  private final FileClearing clearing;
  private final InstantSource clock;
  private final Map<String, Inbox> inboxes = new HashMap<>();

  /**
   * Creates the exchange for two folders.
   *
   * @param in contains a folder for each member's files
   * @param out contains a folder for each member's results
   * @param clock determines the age of files
   */
  public Exchange(Path in, Path out, FileClearing clearing, InstantSource clock) {
    this.in = in;
    this.out = out;
    this.outboxes = new Outboxes(out);
    this.clearing = clearing;
    this.clock = clock;
  }

  /** Creates the folders that are missing. */
  public void open(Iterable<String> members) throws IOException {
    MemberFolders.create(in, members);
  }

  /** The members' folders, each processed by its own inbox. */
  MemberFolders<MemberFolders.Inbox> folders(Function<String, MemberFolders.Inbox> inbox) {
    return new MemberFolders<>(in, clock, inbox);
  }

  /**
   * Clears a member's files that have arrived, in the order of their sequence.
   *
   * @param each receives the result of each file immediately
   * @param until no file starts after this time, except the first, so that members can take turns
   * @return whether files remain that can be cleared now
   * @throws TallystickException {@code member_folder_unusable}, or the failure that interrupted an
   *     accepted file, which is cleared again next time
   */
  public boolean clearArrived(String member, Instant until, Consumer<ClearedFile> each) {
    try {
      RefusalNotices notices = new RefusalNotices(out, member, clock);
      boolean hasMore = clearInOrder(member, until, each, notices);
      notices.removeAnswered();
      outboxes.deliverKept(member);
      return hasMore;
    } catch (IOException e) {
      throw notWritten(e);
    }
  }

  private boolean clearInOrder(
      String member, Instant until, Consumer<ClearedFile> each, RefusalNotices notices)
      throws IOException {
    Inbox inbox = inboxes.computeIfAbsent(member, name -> new Inbox(in, name));
    Optional<List<Arrived>> files = inbox.files(() -> !clock.instant().isBefore(until));
    for (Arrived file : files.orElse(List.of())) {
      Outcome outcome = clear(member, file, notices);
      outcome.result().ifPresent(each);
      if (outcome.blocksNext()) {
        return false;
      }
      if (outcome.result().isPresent() && !clock.instant().isBefore(until)) {
        return true;
      }
    }
    return files.isEmpty();
  }

  /**
   * Outcome of a file.
   *
   * @param result empty if it has not been processed yet
   * @param blocksNext whether later files have to wait for this one
   */
  private record Outcome(Optional<ClearedFile> result, boolean blocksNext) {
    static final Outcome SKIPPED = new Outcome(Optional.empty(), false);
    static final Outcome WAITING = new Outcome(Optional.empty(), true);

    static Outcome of(ClearedFile result) {
      return new Outcome(Optional.of(result), false);
    }
  }

  private Outcome clear(String member, Arrived arrived, RefusalNotices notices) throws IOException {
    MemberFile content;
    try {
      if (isYoung(arrived) && !arrived.isComplete()) {
        return arrived.header().isPresent() ? Outcome.WAITING : Outcome.SKIPPED;
      }
      // Before the content is checked, since a refusal quotes its totals.
      arrived.header().ifPresent(header -> refuseForeign(header.member(), member));
      content = arrived.open();
    } catch (NoSuchFileException deletedBySender) {
      return Outcome.SKIPPED;
    } catch (MemberFile.Changed rewritten) {
      return Outcome.WAITING;
    } catch (TallystickException e) {
      return refuse(member, arrived, e, notices);
    }
    try (content) {
      return clear(member, arrived, content, notices);
    }
  }

  private Outcome clear(String member, Arrived arrived, MemberFile content, RefusalNotices notices)
      throws IOException {
    FileSummary summary;
    TakenFile taken;
    try {
      summary = clearing.check(content::read);
      if (!content.version().equals(arrived.version()) || !content.isUnchanged()) {
        return Outcome.WAITING;
      }
      refuseForeign(summary.header().member(), member);
      taken = clearing.take(summary);
    } catch (MemberFile.Changed rewritten) {
      return Outcome.WAITING;
    } catch (TallystickException e) {
      return refuse(member, arrived, e, notices);
    }
    // Renamed, since the sender may send another file with the same name.
    Path file = arrived.file();
    if (content.isUnchanged()) {
      Path renamed = file.resolveSibling('.' + name(summary.header()) + Inbox.TAKEN);
      file = Files.move(file, renamed, StandardCopyOption.ATOMIC_MOVE);
    }
    ClearedFile cleared = clear(summary, taken, content, outboxes::deliverOrKeep);
    if (content.version().isAt(file)) {
      Files.deleteIfExists(file);
    }
    notices.accepted(arrived, summary.header());
    return Outcome.of(cleared);
  }

  private Outcome refuse(
      String member, Arrived arrived, TallystickException reason, RefusalNotices notices)
      throws IOException {
    if (!isRefusal(reason)) {
      throw reason;
    }
    boolean isEarly = reason.is(ClearingError.FILE_SEQUENCE_GAP) && isYoung(arrived);
    if (isEarly || !arrived.version().isAt(arrived.file())) {
      return Outcome.WAITING;
    }
    notices.write(arrived, reason);
    Files.deleteIfExists(arrived.file());
    return Outcome.of(ClearedFile.refused(member, arrived.sequenceOf(member), reason.code()));
  }

  private static void refuseForeign(String sender, String member) {
    if (!sender.equals(member)) {
      throw ClearingError.FILE_OF_ANOTHER_MEMBER.error(
          "the header names " + sender + ", but the file lay in the folder of " + member);
    }
  }

  /**
   * Clears one file without moving it.
   *
   * @throws TallystickException if the whole file is refused or the ledger is unavailable
   */
  public ClearedFile clear(Path file) throws IOException {
    return clearIf(file, summary -> true).orElseThrow();
  }

  /**
   * The same, if the checked file is admitted. The bytes that are cleared are those that were
   * checked.
   */
  public Optional<ClearedFile> clearIf(Path file, Predicate<FileSummary> admits)
      throws IOException {
    try (MemberFile content = MemberFile.open(file.toRealPath(), Long.MAX_VALUE)) {
      FileSummary summary = clearing.check(content::read);
      if (!admits.test(summary)) {
        return Optional.empty();
      }
      TakenFile taken = clearing.take(summary);
      try {
        return Optional.of(clear(summary, taken, content, outboxes::deliver));
      } catch (IOException e) {
        throw notWritten(e);
      }
    }
  }

  private ClearedFile clear(
      FileSummary summary, TakenFile taken, MemberFile content, Outboxes.Delivery delivery)
      throws IOException {
    try (ClearedFiles files = new ClearedFiles(out, summary, taken.isNew())) {
      clearing.clear(taken, content::read, files);
      return files.finish(delivery);
    }
  }

  private TallystickException notWritten(IOException e) {
    return ProgramError.FILES_NOT_WRITTEN.error(
        "results cannot be written to "
            + out
            + ", or the file cannot be read ("
            + e.getMessage()
            + "): correct the cause, then clear the file again; nothing counts twice",
        e);
  }

  /** Whether the missing part, the file's end or the previous file, may still arrive. */
  private boolean isYoung(Arrived file) {
    return file.modified().toInstant().isAfter(clock.instant().minus(ARRIVAL_MAX));
  }

  /** Whether the file itself is the cause, not the ledger or this program. */
  private static boolean isRefusal(TallystickException e) {
    return e.kind() == ErrorKind.INVALID
        || e.kind() == ErrorKind.CONFLICT
        || e.kind() == ErrorKind.TOO_LARGE;
  }

  static String name(FileHeader header) {
    return header.member() + '-' + header.sequence();
  }
}
