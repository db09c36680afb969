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

/** A running acceptor keeps card numbers in the folder with this identity. */
public record FolderReported(Id folder) implements Event {
  /** The {@code user_data_128} of all reports. */
  public static final Id TAG = new Ids().of("folder-report");

  private static final String WORD = "folder";

  /** In {@code user_data_32}. An acceptor of 0.8 stops forwarding if a report lacks it. */
  private static final int FORWARDS = 1;

  public static Optional<FolderReported> read(TransferRow row) {
    return Fields.read(row, WORD, in -> new FolderReported(in.id()));
  }

  public Posting posting(int acceptor, Instant time) {
    Id id = new Ids().of("folder-report/" + acceptor + '/' + time.toEpochMilli());
    return RouteAccounts.mark(RouteAccounts.STEPS, id, new UserData(TAG, 0, FORWARDS), this);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return Fields.note(WORD, folder);
  }

  @Override
  public String text() {
    return "An acceptor reported which folder has its card numbers";
  }
}
