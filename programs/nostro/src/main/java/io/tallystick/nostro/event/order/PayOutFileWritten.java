package io.tallystick.nostro.event.order;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/** Takes a pay-out off the list of unwritten files. */
public record PayOutFileWritten(PayOut payOut) implements Event {
  private static final String PREFIX = Codes.FILE_WRITTEN_PREFIX;

  public static Optional<PayOutFileWritten> read(TransferRow row) {
    if (row.code() != Codes.PAY_OUT_FILE || !row.note().startsWith(PREFIX)) {
      return Optional.empty();
    }
    return Optional.of(
        new PayOutFileWritten(PayOut.ofWords(row.note().substring(PREFIX.length()))));
  }

  public Id id(BankIds ids) {
    return ids.of("file-written/" + payOut.key());
  }

  public Posting posting(BankIds ids, Movement none) {
    return Posting.of(id(ids), code(), none).with(note());
  }

  @Override
  public int code() {
    return Codes.PAY_OUT_FILE;
  }

  @Override
  public String note() {
    return PREFIX + payOut.words();
  }

  @Override
  public String text() {
    return "The file of the pay-out " + payOut.key() + " is written.";
  }
}
