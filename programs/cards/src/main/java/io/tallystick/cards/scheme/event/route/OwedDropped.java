package io.tallystick.cards.scheme.event.route;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Two people drop messages that an issuer is owed. One transfer covers them all, so the request
 * stays valid if some are acknowledged while it waits. An acceptor's key cannot use its code.
 *
 * @param until the time of the newest message that it drops
 * @param networkId limits it to one authorisation; 0 for all
 */
public record OwedDropped(String issuer, Instant until, long networkId, String who)
    implements Event {
  private static final Pattern NOTE =
      Pattern.compile("(?s)(\\S+) until ([0-9]{1,10})s ([0-9]{1,9})ns by (.*)");

  public static Optional<OwedDropped> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.OWED_DROPPED || !parts.matches()) {
      return Optional.empty();
    }
    Instant until =
        Instant.ofEpochSecond(Long.parseLong(parts.group(2)), Long.parseLong(parts.group(3)));
    OwedDropped dropped =
        new OwedDropped(parts.group(1), until, row.data().data64(), parts.group(4));
    // An approval signs the user data, but not the note.
    return dropped.data().equals(row.data()) ? Optional.of(dropped) : Optional.empty();
  }

  /** Whether it drops a message that became owed at a time, in nanoseconds since 1970. */
  public boolean includes(MessageOwed message, long sinceNs) {
    return message.issuer().equals(issuer)
        && !Instant.ofEpochSecond(0, sinceNs).isAfter(until)
        && (networkId == 0 || networkId == message.key().networkId());
  }

  /**
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public Posting posting(int attempt) {
    return RouteAccounts.mark(RouteAccounts.OWED, new Ids().of(key(), attempt), data(), this);
  }

  private String key() {
    return "owed-dropped/" + issuer + '/' + until + '/' + networkId;
  }

  private UserData data() {
    return new UserData(new Ids().digest(key()), networkId, 0);
  }

  /** What approving it means. */
  public String effect() {
    return "The advices and reversals%s that became owed to %s up to %s are dropped. They never reach the issuer, which has to correct its holds itself."
        .formatted(
            networkId == 0 ? "" : " of authorisation " + networkId,
            issuer,
            until.truncatedTo(ChronoUnit.SECONDS));
  }

  @Override
  public int code() {
    return Code.OWED_DROPPED;
  }

  @Override
  public String note() {
    return issuer + " until " + until.getEpochSecond() + "s " + until.getNano() + "ns by " + who;
  }

  @Override
  public String text() {
    return effect() + " Requested by " + who + '.';
  }
}
