package io.tallystick.fx.club.funding;

import io.tallystick.nostro.order.PayOut;

/**
 * A payment between a member's balance and its external account.
 *
 * @param bank the member
 * @param currency code of the ledger
 * @param amount minor units, above 0
 * @param reference the sender's, up to 64 characters; it makes a repeated payment harmless
 * @param byHand whether an operator typed it, so that a pay-in may require approval
 * @param who the requester, for the note
 */
public record Payment(
    String bank, String currency, long amount, String reference, boolean byHand, String who) {
  public static Payment of(PayOut payOut, String who) {
    return new Payment(
        payOut.member(),
        payOut.currency(),
        payOut.amount(),
        payOut.reference(),
        /* byHand= */ true,
        who);
  }

  public PayOut asPayOut() {
    return new PayOut(bank, currency, amount, reference);
  }
}
