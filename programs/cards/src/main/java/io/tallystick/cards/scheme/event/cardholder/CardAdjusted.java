package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A step of a dispute credits or charges a card. Its note is the key of its id.
 *
 * @param code {@link Code#CREDIT} or {@link Code#CHARGE}
 * @param step the case's reference and the stage, such as {@code CB-1/chargeback}
 */
public record CardAdjusted(int code, String arn, String step) implements Event {
  private static final Pattern KEY = Pattern.compile("(?s)dispute/([^/]*)/(.*)/card");

  public static Optional<CardAdjusted> read(TransferRow row) {
    return ofKey(row.code(), row.note());
  }

  public static Optional<CardAdjusted> ofKey(int code, String key) {
    Matcher parts = KEY.matcher(key);
    if ((code != Code.CREDIT && code != Code.CHARGE) || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(new CardAdjusted(code, parts.group(1), parts.group(2)));
  }

  public Id id(Ids ids) {
    return ids.of(note());
  }

  @Override
  public String note() {
    return "dispute/" + arn + '/' + step + "/card";
  }

  @Override
  public String text() {
    return "The cardholder is %s in the dispute of sale %s (%s)"
        .formatted(code == Code.CREDIT ? "credited" : "charged", arn, step);
  }
}
