package io.tallystick.cards.scheme.event.table;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * A part of a table's text. The same text always has the same parts.
 *
 * @param number from 0
 */
public record TablePartStored(long number, String note) implements Event {
  public static TablePartStored of(TransferRow row) {
    return new TablePartStored(row.data().data64(), row.note());
  }

  public static Id id(String sha256, int number) {
    return new Ids().of("table/" + sha256 + '/' + number);
  }

  /** The {@code user_data_128} of a text's parts, and of the change that puts it in force. */
  public static Id version(String sha256) {
    return KeyedIds.ofDigest(HexFormat.of().parseHex(sha256));
  }

  public static List<Posting> postings(String text, String sha256) {
    return NoteText.parts(
        text,
        version(sha256),
        number -> Posting.of(id(sha256, number), Code.TABLE_PART, Accounts.none()));
  }

  /** The text of all its parts, which may come in any order. */
  public static String join(List<TablePartStored> parts) {
    return NoteText.join(
        parts.stream()
            .sorted(Comparator.comparingLong(TablePartStored::number))
            .map(TablePartStored::note)
            .toList());
  }

  @Override
  public int code() {
    return Code.TABLE_PART;
  }

  @Override
  public String text() {
    return "Part " + (number + 1) + " of a table was stored.";
  }
}
