package io.tallystick.cards.clearing.refund;

import io.tallystick.program.ledger.Settled;
import java.util.Optional;

/**
 * What an acquirer's {@code stop_at} limits in one currency. Amounts are in minor units.
 *
 * <p>A kept card can spend a refund at once, and any acquirer can present a false sale. So a credit
 * in an unsettled window is <i>unbacked</i>, except for the hold that it has posted, and makes no
 * room for such a refund. Refunds to other cards are set against the unbacked credits first.
 *
 * @param unfunded the acquirer's debit position, debt and reserved credits, less its funds
 * @param unbacked its unbacked credits less its unsettled refunds to other cards; may be negative
 */
public record RefundRoom(long unfunded, long unbacked) {
  /**
   * The unbacked part of a record that credits its acquirer.
   *
   * @param credit its amount after interchange
   * @param charge its charge on a kept card, which is the part of the amount that no hold covered
   */
  public static long unbackedPart(long credit, long amount, Optional<Settled> charge) {
    return Math.max(0, credit - charge.map(row -> amount - row.movement().amount()).orElse(0L));
  }

  /**
   * The room after a refund or reversal.
   *
   * @param debit its amount after interchange; negative for the reversal of a refund
   * @param setOff by how much it lowers the unbacked credits
   */
  RefundRoom after(long debit, long setOff) {
    return new RefundRoom(unfunded + debit, unbacked - setOff);
  }
}
