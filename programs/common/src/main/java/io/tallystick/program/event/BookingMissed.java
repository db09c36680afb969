package io.tallystick.program.event;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * This history lacks a pay-out that was made, so it is an old copy. Stops the program's pay-outs on
 * every machine until the next recovery.
 *
 * @param bookedNs the time of that pay-out, in nanoseconds since 1970
 */
public record BookingMissed(long bookedNs) implements Event {
  private static final String PREFIX = "booking missed ";

  public static Optional<BookingMissed> read(TransferRow row) {
    if (row.code() != Codes.PAY_OUT_FILE || !row.note().startsWith(PREFIX)) {
      return Optional.empty();
    }
    return Optional.of(new BookingMissed(Long.parseLong(row.note().substring(PREFIX.length()))));
  }

  public static Id id(String program, long restoreEpoch) {
    return new KeyedIds("booking-missed:").of(program + '/' + restoreEpoch);
  }

  @Override
  public int code() {
    return Codes.PAY_OUT_FILE;
  }

  @Override
  public String note() {
    return PREFIX + bookedNs;
  }

  @Override
  public String text() {
    return "The ledger lacks the pay-out that was ordered at %s."
        .formatted(Instant.ofEpochSecond(0, bookedNs).truncatedTo(ChronoUnit.SECONDS));
  }
}
