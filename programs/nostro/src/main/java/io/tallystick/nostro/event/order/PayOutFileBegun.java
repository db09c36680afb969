package io.tallystick.nostro.event.order;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;

/** A server begins a file that was left to it. Any later attempt is a possible duplicate. */
public record PayOutFileBegun(PayOut payOut) implements Event {
  private static final String PREFIX = "file begun ";

  public static Optional<PayOutFileBegun> read(TransferRow row) {
    if (row.code() != Codes.PAY_OUT_FILE || !row.note().startsWith(PREFIX)) {
      return Optional.empty();
    }
    return Optional.of(new PayOutFileBegun(PayOut.ofWords(row.note().substring(PREFIX.length()))));
  }

  public Posting posting(BankIds ids, Movement none) {
    return Posting.of(ids.of("file-begun/" + payOut.key()), code(), none).with(note());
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
    return "The server writes the file of the pay-out " + payOut.key() + '.';
  }
}
