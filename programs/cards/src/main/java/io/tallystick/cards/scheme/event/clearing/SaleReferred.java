package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.file.WireNames;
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
 * A sale is rejected because of a suspension, and two people can admit it.
 *
 * @param amount minor units
 * @param suspended its acquirer, or else its issuer
 */
public record SaleReferred(
    String arn, long amount, String currency, String suspended, Reason reason) implements Event {
  private static final Pattern NOTE =
      Pattern.compile("(\\d+) (\\d{1,18}) ([A-Z]{3}) (\\S+) (\\S+)");

  /** Why the sale does not clear by itself. The names are stored. */
  public enum Reason {
    ACQUIRER("it is the acquirer, and no earlier approval covers the amount"),
    HOLD("no earlier approval on the card covers the amount"),
    CODE("the authorisation code is missing"),
    LATE("the seven days for earlier sales have ended"),
    DATE("the date is not before the day of the suspension"),
    COLLATERAL("its collateral does not cover the amount");

    private static final WireNames<Reason> NAMES = new WireNames<>(Reason.class);

    private final String text;

    Reason(String text) {
      this.text = text;
    }
  }

  /**
   * Follows from every field of the record, so an admission applies to no changed one.
   *
   * @param takenNs when its file was accepted. After a recovery, another file may get the same
   *     name, but not this time
   */
  public static Id id(long takenNs, RecordLine record, String issuer, Ids ids) {
    return ids.of(
        "referred/" + takenNs + '/' + issuer + '/' + KeyedIds.hex(ids.digest(record.text())));
  }

  public static Optional<SaleReferred> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.SALE_REFERRED || !parts.matches()) {
      return Optional.empty();
    }
    return Reason.NAMES
        .find(parts.group(5))
        .map(
            reason ->
                new SaleReferred(
                    parts.group(1),
                    Long.parseLong(parts.group(2)),
                    parts.group(3),
                    parts.group(4),
                    reason));
  }

  public Posting posting(Id id) {
    return Posting.of(id, code(), Accounts.none()).with(note());
  }

  public CurrencyTotal total() {
    return CurrencyTotal.of(currency, /* isDebit= */ true, amount);
  }

  /** Such as {@code B is suspended: the authorisation code is missing}. */
  public String cause() {
    return suspended + " is suspended: " + reason.text;
  }

  @Override
  public int code() {
    return Code.SALE_REFERRED;
  }

  @Override
  public String note() {
    return String.join(" ", arn, Long.toString(amount), currency, suspended, WireNames.of(reason));
  }

  @Override
  public String text() {
    return "The sale %s of %s clears only if two people admit it. %s."
        .formatted(arn, Amounts.text(amount, currency), cause());
  }
}
