package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;

/** Fixes the amount of a pay-out that a server makes: a net, or a return of collateral. */
public record PayOutDue(PayOut payOut) implements Event {
  public static PayOutDue of(TransferRow row) {
    return new PayOutDue(PayOut.ofWords(row.note()));
  }

  public Posting posting(Ids ids) {
    return Posting.of(ids.of("pay-out-due/" + payOut.key()), code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.PAY_OUT_DUE;
  }

  @Override
  public String note() {
    return payOut.words();
  }

  @Override
  public String text() {
    return "The pay-out %s of %s to %s is due."
        .formatted(
            payOut.reference(), Money.named(payOut.amount(), payOut.currency()), payOut.member());
  }
}
