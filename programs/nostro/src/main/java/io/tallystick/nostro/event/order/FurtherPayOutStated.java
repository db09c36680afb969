package io.tallystick.nostro.event.order;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * An operator states with {@code --further} that a pay-out is meant beside equal ones.
 *
 * @param equal names those pay-outs
 */
public record FurtherPayOutStated(String equal) implements Event {
  private static final String PREFIX = "further than ";

  public static Optional<FurtherPayOutStated> read(TransferRow row) {
    if (row.code() != Codes.PAY_OUT_FILE || !row.note().startsWith(PREFIX)) {
      return Optional.empty();
    }
    return Optional.of(new FurtherPayOutStated(row.note().substring(PREFIX.length())));
  }

  public static Id id(BankIds ids, PayOut payOut) {
    return ids.of("further/" + payOut.words());
  }

  @Override
  public int code() {
    return Codes.PAY_OUT_FILE;
  }

  @Override
  public String note() {
    return PREFIX + equal;
  }

  @Override
  public String text() {
    return "A further pay-out is requested, with the same amount as " + equal + '.';
  }
}
