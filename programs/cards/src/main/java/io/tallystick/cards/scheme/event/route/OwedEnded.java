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
 * A message is no longer owed. Both ways take the same id. See also {@link OwedDropped}.
 *
 * @param owed see {@link MessageOwed#id}
 * @param detail the issuer's response code, or the file that lists it
 */
public record OwedEnded(Id owed, Way way, String detail) implements Event {
  private static final String WORD = "owed_ended";

  /** A file lists a message only if its card number is lost, or it was set aside. */
  public enum Way {
    ACKNOWLEDGED,

    LISTED
  }

  public static Optional<OwedEnded> read(TransferRow row) {
    return Fields.read(
        row, WORD, in -> new OwedEnded(row.data().data128(), in.constant(Way.class), in.text()));
  }

  public static Id id(Id owed) {
    return MessageKey.part(owed, "ended", new Ids());
  }

  public Posting posting() {
    return RouteAccounts.mark(RouteAccounts.OWED, id(owed), new UserData(owed, 0, 0), this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(WORD, way, detail);
  }

  @Override
  public String text() {
    return switch (way) {
      case ACKNOWLEDGED -> "The issuer acknowledged the message with " + detail;

      case LISTED -> "The issuer's file lists the message: " + detail;
    };
  }
}
