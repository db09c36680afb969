package io.tallystick.cards.bank;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.payment.CardPayments;
import io.tallystick.cards.payment.PayOutGate;
import io.tallystick.program.ledger.Treasury;

/** Why an automatic pay-out was refused. */
enum PayOutRefusal {
  /** The member's account or the nostro account lacks the amount. */
  LACKS_MONEY,
  /** The {@link PayOutGate} stops the member's pay-outs. */
  AT_GATE,
  /** The member needs the amount to stay within its limit. */
  BACKS_LIMIT,
  /** The pay-out can never be made: its order was withdrawn, or its reference is in use. */
  ENDED,
  OTHER;

  static PayOutRefusal of(TallystickException reason) {
    return switch (reason.code()) {
      case Treasury.FUNDS_MISSING, "nostro_short" -> LACKS_MONEY;
      case CardPayments.OVER_LIMIT, "collateral_needed" -> BACKS_LIMIT;
      case "order_withdrawn", Treasury.REFERENCE_USED -> ENDED;
      default -> PayOutGate.CODES.contains(reason.code()) ? AT_GATE : OTHER;
    };
  }

  /** Whether the same pay-out, made by another program a moment earlier, can be the cause. */
  boolean mayFollowPayOut() {
    return this == LACKS_MONEY || this == AT_GATE || this == BACKS_LIMIT;
  }
}
