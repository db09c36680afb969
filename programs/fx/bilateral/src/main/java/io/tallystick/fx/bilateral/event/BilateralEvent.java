package io.tallystick.fx.bilateral.event;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;

/** An event of a bank's own desk. Its {@code user_data_128} is the digest of its note. */
public sealed interface BilateralEvent extends Event
    permits FixingEvent,
        AdviceEvent,
        PaymentEvent,
        RunEvent,
        CounterpartyEvent,
        TermsEvent,
        ReceiptEvent,
        MessagesEvent,
        TradeAffirmed {
  @Override
  default int code() {
    return Code.BILATERAL;
  }

  @Override
  default String note() {
    return BilateralEvents.note(this);
  }

  /**
   * The transfer of 0. Its id follows from the note and the key.
   *
   * @param key tells it from equal events at other times
   */
  default Posting posting(String key) {
    Ids ids = new Ids();
    String note = note();
    return posting(ids.of("bilateral/" + key + '/' + note));
  }

  /** The same under an id for which several events compete. */
  default Posting posting(Id id) {
    String note = note();
    return Posting.of(id, code(), Accounts.none())
        .with(new UserData(new Ids().digest(note), 0, 0))
        .with(note);
  }
}
