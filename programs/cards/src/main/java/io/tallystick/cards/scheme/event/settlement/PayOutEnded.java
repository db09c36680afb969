package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;

/** A due pay-out is booked, or never will be. */
public record PayOutEnded(PayOut payOut) implements Event {
  public static PayOutEnded of(TransferRow row) {
    return new PayOutEnded(PayOut.ofWords(row.note()));
  }

  public Posting posting(Ids ids) {
    return Posting.of(ids.of("pay-out-ended/" + payOut.key()), code(), Accounts.none())
        .with(note());
  }

  @Override
  public int code() {
    return Code.PAY_OUT_ENDED;
  }

  @Override
  public String note() {
    return payOut.words();
  }

  @Override
  public String text() {
    return "The pay-out %s of %s to %s is no longer due."
        .formatted(
            payOut.reference(), Money.named(payOut.amount(), payOut.currency()), payOut.member());
  }
}
