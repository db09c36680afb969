package io.tallystick.nostro.item;

import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.register.Register;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.List;

/** Reverses the payments that people have excluded from their booking day. */
public final class ExcludedPayments {
  private ExcludedPayments() {}

  /**
   * Money that a member has spent becomes its debt. If a payment was returned or split, or the
   * ledger refuses to take it back, its amount becomes an open item instead.
   *
   * @param key from which the ids derive
   */
  public static List<Posting> reversal(
      Register register, BankPayment payment, LocalDate day, String key, boolean isRefused) {
    ItemRows rows =
        new ItemRows(register, key, "not on the statements that make up " + day, Evidence.NONE);
    if (isRefused || payment.place() == Place.CLOSED) {
      rows.record(payment, Placement.VOID);
      Placement open =
          Placement.alarm(
              "", "excluded from its day, but not reversible: " + Findings.describe(payment));
      rows.internal(payment.key() + "/excluded", -payment.amount(), open, day);
    } else {
      rows.release(payment, day);
      // As in a load, the record of the move follows its money: see TakenBack.
      rows.money(payment.key(), payment.amount(), payment.placement(), Placement.VOID);
      rows.record(payment, Placement.VOID);
    }
    return rows.all();
  }
}
