package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sum of the refunds that name a sale, after a change.
 *
 * @param amount minor units
 */
public record RefundsTotalled(String arn, long amount) implements Event {
  private static final Pattern NOTE = Pattern.compile("refunded of (\\S+): (\\d{1,18})");

  /** The id of a sale's number-th total, from 1. */
  public static Id id(String acquirer, String currency, String arn, int number, Ids ids) {
    return ids.of("refunded/" + acquirer + '/' + currency + '/' + arn + '/' + number);
  }

  public static Optional<RefundsTotalled> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.REFUND_TOTAL || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(new RefundsTotalled(parts.group(1), Long.parseLong(parts.group(2))));
  }

  public Posting posting(Id id) {
    return Posting.of(id, code(), Accounts.none())
        .with(new UserData(Id.ZERO, amount, 0))
        .with(note());
  }

  @Override
  public int code() {
    return Code.REFUND_TOTAL;
  }

  @Override
  public String note() {
    return "refunded of " + arn + ": " + amount;
  }

  @Override
  public String text() {
    return "The refunds of sale " + arn + " now total " + amount + " minor units.";
  }
}
