package io.tallystick.cards.clearing.booking;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.FileAbandoned;
import io.tallystick.cards.scheme.event.clearing.FileAccepted;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Accepts members' files, each once and in sequence. Not thread-safe. */
public final class FileIntake {
  private final Ledger ledger;
  private final Catalogue catalogue;
  private final Ids ids = new Ids();

  /** The latest file of each member that this program cleared to its end. */
  private final Map<String, Integer> finished = new HashMap<>();

  public FileIntake(Ledger ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.catalogue = catalogue;
  }

  /**
   * Accepts a checked file.
   *
   * @throws TallystickException {@code file_sequence_gap}, {@code file_unfinished}, {@code
   *     file_already_accepted}, or the ledger's own error
   */
  TakenFile take(FileSummary summary) {
    FileHeader header = summary.header();
    if (!followsOwn(header)) {
      refuseUnlessTaken(summary);
    }
    Posting posting = new FileAccepted(summary).posting(ids);
    RowResult result = ledger.submit(List.of(posting)).join().get(0);
    if (result.isTakenOtherwise()) {
      throw ClearingError.FILE_ALREADY_ACCEPTED.error(
          "file "
              + header.sequence()
              + " of "
              + header.member()
              + " was already accepted with different content");
    }
    Answers.allSettled(List.of(result));
    Settled taken =
        result.isCreated() && result.timestampNs() > 0
            ? Settled.of(posting, PublicId.NONE, result.timestampNs())
            : ledger.find(posting.id()).orElseThrow();
    return new TakenFile(
        header.member(),
        header.sequence(),
        posting.id(),
        taken.timestampNs(),
        summary.disputes() > 0,
        result.isCreated(),
        FileAccepted.of(taken).hasFirstRules());
  }

  /**
   * Whether this program cleared the file before, and the sender is still a member. Members that
   * send thousands of small files then cost one request each instead of four.
   */
  private boolean followsOwn(FileHeader header) {
    return finished.getOrDefault(header.member(), 0) == header.sequence() - 1
        && header.sequence() > 1
        && member(header.member()).filter(member -> !member.left()).isPresent();
  }

  private void refuseUnlessTaken(FileSummary summary) {
    FileHeader header = summary.header();
    if (find(header.member(), header.sequence()).isEmpty()) {
      refuseOutOfTurn(header);
      refuseStranger(header.member(), summary.disputes() > 0);
    }
  }

  /** Notes that a file was cleared to its end, so that the next one need not look for its mark. */
  void finished(TakenFile file) {
    finished.put(file.member(), file.sequence());
  }

  private Optional<Settled> find(String member, int sequence) {
    return ledger.find(ids.file(member, sequence));
  }

  private void refuseOutOfTurn(FileHeader header) {
    String member = header.member();
    int before = header.sequence() - 1;
    if (before == 0) {
      return;
    }
    Optional<Settled> earlier = find(member, before);
    if (earlier.isEmpty()) {
      NumberedTransfers taken = new NumberedTransfers(ledger, number -> ids.file(member, number));
      throw ClearingError.FILE_SEQUENCE_GAP.error(
          "file "
              + header.sequence()
              + " of "
              + member
              + " came before file "
              + (taken.last().number() + 1));
    }
    if (isUnfinished(earlier.get(), member, before)) {
      // Not a refusal: the file must wait, since it may reverse records of the other one.
      throw ClearingError.FILE_UNFINISHED.error(
          String.format(
              "file %1$s/%2$d waits, since %1$s/%3$d is not cleared to its end: wait while that"
                  + " runs, or submit %1$s/%3$d again; if it is lost, run cards file abandon"
                  + " %1$s/%3$d",
              member, header.sequence(), before));
    }
  }

  private boolean isUnfinished(Settled taken, String member, int sequence) {
    return FileAccepted.of(taken).isMarkedWhenFinished()
        && ledger.find(ids.fileFinished(member, sequence)).isEmpty();
  }

  /**
   * Releases the next file although the rest of this one is lost. If the file turns up, it can
   * still be cleared.
   *
   * @return false if it was finished before or needs no mark
   */
  public boolean abandon(String member, int sequence, String who) {
    Settled taken =
        find(member, sequence)
            .orElseThrow(
                () ->
                    ProgramError.FILE_NOT_FOUND
                        .as(ErrorKind.NOT_FOUND)
                        .error(
                            "no file "
                                + member
                                + '/'
                                + sequence
                                + " was accepted: see cards file list"));
    if (!isUnfinished(taken, member, sequence)) {
      return false;
    }
    Posting mark = new FileAbandoned(member, sequence, who).posting(ids);
    Answers.allSettled(ledger.submit(List.of(mark)).join());
    return true;
  }

  /**
   * Refuses new files of others than current members. Files accepted before a member left are still
   * cleared, and its disputes go on.
   */
  private void refuseStranger(String name, boolean hasDisputes) {
    Member member =
        member(name)
            .orElseThrow(
                () ->
                    ProgramError.MEMBER_UNKNOWN
                        .as(ErrorKind.CONFLICT)
                        .error(name + " is not a member: see members.csv"));
    if (member.left() && !hasDisputes) {
      throw ClearingError.MEMBER_LEFT.error(name + " has left the scheme: see members.csv");
    }
  }

  private Optional<Member> member(String name) {
    return catalogue.membersAsOf(Long.MAX_VALUE).stream()
        .filter(member -> member.code().equals(name))
        .findFirst();
  }
}
