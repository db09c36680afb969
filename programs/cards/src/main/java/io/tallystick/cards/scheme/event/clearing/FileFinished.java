package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.TransferRow;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file is cleared to its end. The event is the same for every program that finishes the file.
 *
 * @param accepted records that were cleared
 * @param rejected records that were not
 * @param cleared amounts that were cleared, in the order of their currencies
 */
public record FileFinished(
    String member, int sequence, long accepted, long rejected, List<CurrencyTotal> cleared)
    implements FileEnded {
  private static final Pattern NOTE =
      Pattern.compile(
          "file ([^/]+)/(\\d{1,9}) accepted (\\d{1,18}) rejected (\\d{1,18}) cleared (.*)");

  public static Optional<FileFinished> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.FILE_FINISHED || !parts.matches()) {
      return Optional.empty();
    }
    return Amounts.parse(parts.group(5))
        .map(
            cleared ->
                new FileFinished(
                    parts.group(1),
                    Integer.parseInt(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    Long.parseLong(parts.group(4)),
                    cleared));
  }

  /** Whether its note has had room for all currencies. */
  public boolean hasAllTotals() {
    return cleared.size() < Amounts.CURRENCIES_MAX;
  }

  /** Minor units that were debited to cardholders in a currency. */
  public long debits(String currency) {
    return cleared.stream()
        .filter(one -> one.currency().equals(currency))
        .mapToLong(CurrencyTotal::debits)
        .sum();
  }

  @Override
  public String note() {
    return "file "
        + name()
        + " accepted "
        + accepted
        + " rejected "
        + rejected
        + " cleared "
        + Amounts.note(cleared);
  }

  @Override
  public String text() {
    return "File " + name() + " is finished: " + accepted + " cleared, " + rejected + " rejected.";
  }
}
