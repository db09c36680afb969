package io.tallystick.fx.trades.event;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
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

  public static Id id(Id version, int number) {
    return new Ids().of("table/" + KeyedIds.hex(version) + '/' + number);
  }

  public static List<Posting> postings(String text) {
    Id version = new Ids().digest(text);
    return NoteText.parts(
        text, version, number -> Posting.of(id(version, number), Code.TABLE_PART, Accounts.none()));
  }

  /** The text of all its parts, in their order. */
  public static String join(List<TablePartStored> parts) {
    return NoteText.join(parts.stream().map(TablePartStored::note).toList());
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
