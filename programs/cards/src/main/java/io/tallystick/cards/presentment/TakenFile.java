package io.tallystick.cards.presentment;

import io.tallystick.cards.file.FileHeader;
import io.tallystick.cards.file.FileSummary;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.HexFormat;

/**
 * An accepted file, as recorded in the ledger. The tables in force at that time apply to its
 * records.
 *
 * @param member the sender
 * @param sequence number of the member's file
 * @param id of the transfer that recorded it; in the user data of all its transfers
 * @param takenNs when it was accepted, in nanoseconds since 1970
 * @param hasDisputes whether it has records of disputes
 * @param isNew whether the ledger lacked it until now
 * @param hasFirstRules whether a release up to 0.5.0 accepted it. Those did not store the
 *     rejections that later rules have lifted, so such a file keeps them to keep its result
 */
public record TakenFile(
    String member,
    int sequence,
    Id id,
    long takenNs,
    boolean hasDisputes,
    boolean isNew,
    boolean hasFirstRules) {
  /** In the note of all files but those that have the first rules. */
  private static final String SECOND_RULES = " rules 2";

  /** End of the note of files that get a {@linkplain FinishedFile mark} when they are finished. */
  private static final String MARKED = " marked when finished";

  /**
   * The transfer that records a file. Different content with the same sequence has another digest,
   * so the ledger refuses it.
   */
  public static Posting posting(FileSummary file, Ids ids) {
    FileHeader header = file.header();
    return Posting.of(
            ids.file(header.member(), header.sequence()), Code.FILE_TAKEN, Accounts.none())
        .with(
            new UserData(
                KeyedIds.ofDigest(HexFormat.of().parseHex(file.digest())), header.sequence(), 0))
        .with(
            "file "
                + header.member()
                + '/'
                + header.sequence()
                + " records "
                + file.records()
                + " sha256 "
                + file.digest()
                + SECOND_RULES
                + MARKED);
  }

  /** Reads {@link #hasFirstRules} from the transfer that recorded a file. */
  public static boolean isOfFirstRules(Settled taken) {
    return !taken.note().endsWith(SECOND_RULES + MARKED);
  }

  /** Whether the file is marked when it is finished; earlier releases set no mark. */
  public static boolean isMarkedWhenFinished(Settled taken) {
    return taken.note().endsWith(MARKED);
  }

  /**
   * The id of the {@linkplain FinishedFile mark} that follows the transfer which recorded a file.
   */
  public static Id finishedId(Settled taken, Ids ids) {
    String member = taken.note().replaceFirst("(?s)^file ([^/]*)/.*", "$1");
    return ids.fileFinished(member, (int) taken.data().data64());
  }

  /** Its name in commands and notes, such as {@code A/1}. */
  public String name() {
    return member + '/' + sequence;
  }

  /** When it was accepted. */
  public Instant taken() {
    return Instant.ofEpochSecond(0, takenNs);
  }

  /** User data of the transfers of one of its lines. */
  public UserData userData(int line) {
    return new UserData(id, (long) sequence << Integer.SIZE | line, 0);
  }
}
