package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/** A moment of the table {@code closes} has had its close. It is linked to {@link WindowClosed}. */
public record ScheduledClose(Instant moment) implements Event {
  private static final Pattern FORM = Notes.form("close of (\\S+)");

  static Optional<ScheduledClose> read(TransferRow row) {
    return Notes.match(FORM, row.note())
        .map(note -> new ScheduledClose(Instant.parse(note.group(1))));
  }

  public Posting posting(Ids ids) {
    return Posting.of(ids.of("close/" + moment), code(), Accounts.none()).with(note());
  }

  @Override
  public int code() {
    return Code.SCHEDULED_CLOSE;
  }

  @Override
  public String note() {
    return "close of " + moment;
  }

  @Override
  public String text() {
    return "The close was scheduled for " + moment + '.';
  }
}
