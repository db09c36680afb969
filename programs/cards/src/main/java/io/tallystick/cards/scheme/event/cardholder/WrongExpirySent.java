package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An acquirer has sent a wrong expiry date for a card. Every acceptor counts these.
 *
 * @param expiry element 14 as it was sent; empty if the request had none
 */
public record WrongExpirySent(String token, String acquirer, String expiry) implements Event {
  private static final Pattern NOTE = Pattern.compile("(?s)([^ ]*) ([^ ]*) (.*)");

  public static Optional<WrongExpirySent> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.WRONG_EXPIRY || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(new WrongExpirySent(parts.group(1), parts.group(2), parts.group(3)));
  }

  public Posting posting(MessageKey request, Ids ids) {
    Id id = ids.of("wrong-expiry/" + KeyedIds.hex(request.id(ids)) + '/' + expiry);
    return Posting.of(id, code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.WRONG_EXPIRY;
  }

  @Override
  public String note() {
    return String.join(" ", token, acquirer, expiry);
  }

  @Override
  public String text() {
    return acquirer + " sent a wrong expiry date for card " + token;
  }
}
