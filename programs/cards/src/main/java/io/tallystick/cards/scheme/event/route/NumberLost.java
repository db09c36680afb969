package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * An acceptor found no card number for an owed message, so the issuer's next file has to list it.
 *
 * @param owed see {@link MessageOwed#id}
 */
public record NumberLost(Id owed) implements Event {
  private static final String WORD = "number_lost";

  public static Optional<NumberLost> read(TransferRow row) {
    return Fields.read(row, WORD, in -> new NumberLost(in.id()));
  }

  public Posting posting() {
    return RouteAccounts.mark(
        RouteAccounts.OWED,
        MessageKey.part(owed, "lost", new Ids()),
        new UserData(owed, 0, 0),
        this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(WORD, owed);
  }

  @Override
  public String text() {
    return "The card number of an owed message is lost";
  }
}
