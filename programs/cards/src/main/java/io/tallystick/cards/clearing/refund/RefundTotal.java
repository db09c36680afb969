package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.event.clearing.RefundsTotalled;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;

/**
 * The refunds that name a sale, less those that were reversed. Each chain that changes the sum
 * stores it under the next number, so the latest one is found by id.
 *
 * @param number from 1; 0 before the first refund
 * @param amount minor units
 */
public record RefundTotal(NamedSale sale, int number, long amount) {
  public static RefundTotal none(NamedSale sale) {
    return new RefundTotal(sale, 0, 0);
  }

  /** The total that a transfer stores after this one. */
  public RefundTotal followedBy(Settled stored) {
    return new RefundTotal(sale, number + 1, stored.data().data64());
  }

  /**
   * The amount after a change. It stops at 0, since a copy of an earlier release may have cleared a
   * refund without counting it.
   */
  public long after(long change) {
    return Math.max(0, Math.addExact(amount, change));
  }

  /** Stores the next total. */
  public Posting change(long change, Ids ids) {
    return new RefundsTotalled(sale.arn(), after(change)).posting(sale.totalId(number + 1, ids));
  }
}
