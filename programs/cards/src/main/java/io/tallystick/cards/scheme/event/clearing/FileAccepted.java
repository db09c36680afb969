package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.FileSummary;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A member's file is accepted for clearing.
 *
 * @param digest SHA-256 of its content, in hex
 * @param hasFirstRules whether a release up to 0.5.0 accepted it
 * @param isMarkedWhenFinished whether a {@link FileFinished} follows; the first releases stored
 *     none
 */
public record FileAccepted(
    String member,
    int sequence,
    long records,
    String digest,
    boolean hasFirstRules,
    boolean isMarkedWhenFinished)
    implements Event {
  private static final String SECOND_RULES = " rules 2";
  private static final String MARKED = " marked when finished";
  private static final Pattern NOTE =
      Pattern.compile(
          "file ([^/]+)/(\\d{1,9}) records (\\d{1,18}) sha256 (\\S+)("
              + SECOND_RULES
              + ")?("
              + MARKED
              + ")?");

  public FileAccepted(FileSummary file) {
    this(
        file.header().member(),
        file.header().sequence(),
        file.records(),
        file.digest(),
        /* hasFirstRules= */ false,
        /* isMarkedWhenFinished= */ true);
  }

  public static Optional<FileAccepted> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.FILE_TAKEN || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new FileAccepted(
            parts.group(1),
            Integer.parseInt(parts.group(2)),
            Long.parseLong(parts.group(3)),
            parts.group(4),
            parts.group(5) == null,
            parts.group(6) != null));
  }

  public static FileAccepted of(TransferRow row) {
    return read(row).orElseThrow();
  }

  /** Different content with the same sequence has another digest, so the ledger refuses it. */
  public Posting posting(Ids ids) {
    return Posting.of(ids.file(member, sequence), code(), Accounts.none())
        .with(new UserData(KeyedIds.ofDigest(HexFormat.of().parseHex(digest)), sequence, 0))
        .with(note());
  }

  /** The id that either its {@link FileFinished} or its {@link FileAbandoned} takes. */
  public Id endId(Ids ids) {
    return ids.fileFinished(member, sequence);
  }

  /** The file's name in commands, such as {@code A/1}. */
  public String name() {
    return member + '/' + sequence;
  }

  @Override
  public int code() {
    return Code.FILE_TAKEN;
  }

  @Override
  public String note() {
    return "file "
        + name()
        + " records "
        + records
        + " sha256 "
        + digest
        + (hasFirstRules ? "" : SECOND_RULES)
        + (isMarkedWhenFinished ? MARKED : "");
  }

  @Override
  public String text() {
    return "File "
        + name()
        + " is accepted for clearing, with "
        + records
        + (records == 1 ? " record." : " records.");
  }
}
