package io.tallystick.nostro.event.entry;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.List;

/**
 * A part of a statement's entries, or of a page that waits for the other pages.
 *
 * @param note one of {@code NoteText.split}
 */
public record PageStored(String note) implements Event {
  /** The text of a page, from all its parts in their order. */
  public static String join(List<? extends TransferRow> parts) {
    return NoteText.join(parts.stream().map(TransferRow::note).toList());
  }

  /** The id of the number-th part, from 0. */
  public static Id id(BankIds ids, String page, int number) {
    return ids.of("page/" + page + '/' + number);
  }

  @Override
  public int code() {
    return Codes.BANK_PAGE;
  }

  @Override
  public String text() {
    return "Stores the entries of a statement, or a page that waits for the other pages.";
  }
}
