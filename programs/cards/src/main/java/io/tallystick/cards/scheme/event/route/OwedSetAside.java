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
 * An owed message goes into its issuer's file, and so do all later ones of its authorisation.
 *
 * @param owed see {@link MessageOwed#id}
 * @param response the issuer's last element 39; empty if it has not answered
 * @param issuerToken the card's token under the issuer's own key; empty if it has none
 */
public record OwedSetAside(Id owed, String response, String issuerToken) implements Event {
  private static final String WORD = "set_aside";

  public static Optional<OwedSetAside> read(TransferRow row) {
    return Fields.read(row, WORD, in -> new OwedSetAside(in.id(), in.text(2), in.text()));
  }

  public Posting posting() {
    return RouteAccounts.mark(
        RouteAccounts.OWED,
        MessageKey.part(owed, "set-aside", new Ids()),
        new UserData(owed, 0, 0),
        this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(WORD, owed, response, issuerToken);
  }

  /** Such as {@code response 30}. */
  public String reason() {
    return response.isEmpty() ? "no response" : "response " + response;
  }

  @Override
  public String text() {
    return "An owed message is set aside for the issuer's file: " + reason();
  }
}
