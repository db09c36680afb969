package io.tallystick.nostro.match;

import io.tallystick.nostro.message.Counterparty;
import java.time.LocalDate;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An open item with what it is about.
 *
 * @param key of the payment or dispute; for a gap, of the payment that would book it
 * @param payment empty unless the item is a payment
 * @param statement for the item of a booking day, the number of the statement after its gap or of
 *     its first; empty for other items
 */
public record Finding(
    OpenItem item, String key, Optional<BankPayment> payment, OptionalInt statement) {
  public Finding(OpenItem item, String key, Optional<BankPayment> payment) {
    this(item, key, payment, OptionalInt.empty());
  }

  /** An alarm that is no payment. */
  public static Finding fault(
      String name, String key, ItemKind kind, LocalDate day, long amount, String what) {
    OpenItem item =
        new OpenItem(
            name,
            kind,
            day,
            amount,
            Counterparty.UNKNOWN,
            "",
            what,
            "",
            /* isAlarm= */ true,
            /* disputed= */ 0);
    return new Finding(item, key, Optional.empty());
  }
}
