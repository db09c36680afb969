package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The wrong expiry dates that were sent for a card no longer count. */
public record LockOutLifted(String token, String who) implements Event {
  private static final Pattern NOTE = Pattern.compile("(?s)([^ ]*) by (.*)");

  public static Optional<LockOutLifted> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.LOCK_OUT_LIFTED || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(new LockOutLifted(parts.group(1), parts.group(2)));
  }

  /** Its id has the ledger's time at which the lock-outs were read, in nanoseconds since 1970. */
  public Posting posting(long asOfNs, Ids ids) {
    return Posting.of(ids.of("lock-out-lifted/" + token + '/' + asOfNs), code(), Accounts.none())
        .with(note());
  }

  @Override
  public int code() {
    return Code.LOCK_OUT_LIFTED;
  }

  @Override
  public String note() {
    return token + " by " + who;
  }

  @Override
  public String text() {
    return who + " lifted the lock-outs of card " + token;
  }
}
