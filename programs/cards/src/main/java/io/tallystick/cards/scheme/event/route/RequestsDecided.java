package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Every request up to a time has its decision, so an acceptor that starts reads only later steps.
 *
 * @param until by the ledger's clock, inclusive
 */
public record RequestsDecided(Instant until) implements Event {
  /** The {@code user_data_128} of all of them. */
  public static final Id TAG = new Ids().of("requests-decided");

  private static final String WORD = "requests_decided";

  public static Optional<RequestsDecided> read(TransferRow row) {
    long secondsMax = TimeUnit.NANOSECONDS.toSeconds(Long.MAX_VALUE) - Integer.MAX_VALUE;
    return Fields.read(
        row,
        WORD,
        in -> new RequestsDecided(Instant.ofEpochSecond(in.number(secondsMax), in.count())));
  }

  public Posting posting() {
    return RouteAccounts.mark(
        RouteAccounts.STEPS,
        new Ids().of("requests-decided/" + until),
        new UserData(TAG, 0, 0),
        this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(WORD, until.getEpochSecond(), until.getNano());
  }

  @Override
  public String text() {
    return "All routed requests up to " + until + " are decided";
  }
}
