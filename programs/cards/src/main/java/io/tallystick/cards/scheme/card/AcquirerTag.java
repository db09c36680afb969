package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Settled;

/**
 * A number that stands for an acquirer. A hold that replaces another has no note, so it has this in
 * {@code user_data_32}.
 */
public final class AcquirerTag {
  /** On the holds of earlier releases. */
  public static final int NONE = 0;

  private AcquirerTag() {}

  /** Positive. */
  public static int of(String acquirer) {
    return Math.max(1, (int) new Ids().digest(acquirer).low() & Integer.MAX_VALUE);
  }

  /** The acquirer of any hold on a card. */
  public static int of(Settled hold) {
    return CardHistory.isOrigin(hold)
        ? MessageAnswered.read(hold).map(event -> of(event.acquirer())).orElse(NONE)
        : hold.data().data32();
  }
}
