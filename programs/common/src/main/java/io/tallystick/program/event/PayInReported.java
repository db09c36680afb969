package io.tallystick.program.event;

import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * A pay-in that a settlement bank has reported.
 *
 * @param detail the text of the bank's entry, or the operators' decision on it; may be empty
 */
public record PayInReported(int code, String detail) implements PayIn {
  private static final DetailNote NOTE = new DetailNote("bank:");

  /** Empty for other transfers. */
  public static Optional<PayInReported> read(TransferRow row) {
    return CODES.contains(row.code())
        ? NOTE.parse(row.note()).map(detail -> new PayInReported(row.code(), detail))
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
    return DetailNote.sentence(
        "Credits the member with a payment that the bank has reported", detail);
  }
}
