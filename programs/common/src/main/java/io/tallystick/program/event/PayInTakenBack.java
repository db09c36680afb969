package io.tallystick.program.event;

import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * The reversal of a pay-in. It has the code of pay-outs, but pays the member nothing.
 *
 * @param detail the text of the bank's entry, or the operators' decision on it; may be empty
 */
public record PayInTakenBack(int code, String detail) implements Event {
  private static final DetailNote NOTE = new DetailNote("taken back by the bank:");

  /** Empty for other transfers. */
  public static Optional<PayInTakenBack> read(TransferRow row) {
    return PayOutBooked.CODES.contains(row.code())
        ? NOTE.parse(row.note()).map(detail -> new PayInTakenBack(row.code(), detail))
        : Optional.empty();
  }

  public Posting posting(Id id, Movement movement) {
    return Posting.of(id, code, movement).with(note());
  }

  @Override
  public String note() {
    return NOTE.print(detail);
  }

  @Override
  public String text() {
    return DetailNote.sentence("Reverses a pay-in and debits the member", detail);
  }
}
