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
 * Two people end a hold that its acquirer will neither present nor reverse.
 *
 * @param code {@link Code#CONTROL} on the approval, and {@link Code#HOLD} on the void
 * @param amount minor units
 */
public record HoldReleased(int code, long amount, String currency, long networkId, String who)
    implements Event {
  private static final Pattern NOTE =
      Pattern.compile(
          "(?s)release of "
              + Amounts.PATTERN
              + " ([A-Z]{3}), authorisation ([0-9]{1,18}), by (.*)");

  public static Optional<HoldReleased> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if ((row.code() != Code.CONTROL && row.code() != Code.HOLD) || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new HoldReleased(
            row.code(),
            Amounts.parse(parts.group(1)),
            parts.group(2),
            Long.parseLong(parts.group(3)),
            parts.group(4)));
  }

  /** The id of the approval. It covers the hold of that time, not those that may replace it. */
  public static Id id(Id request, long heldNs, Ids ids) {
    return MessageKey.part(request, "release/" + heldNs, ids);
  }

  @Override
  public String note() {
    return "release of "
        + Amounts.text(amount, currency)
        + ", authorisation "
        + networkId
        + ", by "
        + who;
  }

  @Override
  public String text() {
    return "Release of the hold of %s for authorisation %d, requested by %s. The cardholder can spend the money again"
        .formatted(Amounts.text(amount, currency), networkId, who);
  }
}
