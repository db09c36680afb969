package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The totals of a file's {@link SaleReferred}. It follows the file's last record, so no further one
 * joins them.
 *
 * @param takenNs when the file was accepted, in nanoseconds since 1970
 * @param totals may lack some currencies if there are very many
 */
public record FileReferred(
    String member, int sequence, long takenNs, long count, List<CurrencyTotal> totals)
    implements Event {
  private static final Pattern NOTE = Pattern.compile("([^/]+)/(\\d{1,9}) (\\d{1,18}) (\\S+)");

  /** Leaves room for the requester in the note of {@link SalesAdmitted}. */
  private static final int CURRENCIES_MAX = 12;

  public FileReferred {
    totals = totals.stream().limit(CURRENCIES_MAX).toList();
  }

  /**
   * @param file such as {@code A/1}
   */
  public static Id id(String file, Ids ids) {
    return ids.of("file-referred/" + file);
  }

  public static Optional<FileReferred> read(TransferRow row) {
    return row.code() == Code.FILE_REFERRED
        ? parse(row.note(), row.data().data64())
        : Optional.empty();
  }

  static Optional<FileReferred> parse(String note, long takenNs) {
    Matcher parts = NOTE.matcher(note);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Amounts.parse(parts.group(4))
        .map(
            totals ->
                new FileReferred(
                    parts.group(1),
                    Integer.parseInt(parts.group(2)),
                    takenNs,
                    Long.parseLong(parts.group(3)),
                    totals));
  }

  public Posting posting(Ids ids) {
    return Posting.of(id(name(), ids), code(), Accounts.none()).with(data(ids)).with(note());
  }

  /** An approval signs this, but not the note. */
  UserData data(Ids ids) {
    return new UserData(ids.digest(note()), takenNs, 0);
  }

  /** The file's name in commands, such as {@code A/1}. */
  public String name() {
    return member + '/' + sequence;
  }

  /** Such as {@code 2 sales for 750.00 EUR}. */
  public String sales() {
    String amounts =
        totals.stream()
            .map(one -> Amounts.text(one.debits(), one.currency()))
            .collect(Collectors.joining(" and "));
    boolean hasAll = totals.stream().mapToLong(CurrencyTotal::count).sum() == count;
    return count
        + (count == 1 ? " sale for " : " sales for ")
        + amounts
        + (hasAll ? "" : " and other currencies");
  }

  /** What it means to admit these sales. */
  public String admissionText() {
    return "Admits %s that a suspension stopped in file %s. Each clears once if %s sends it again unchanged within %s days, even if no collateral covers it."
        .formatted(sales(), name(), member, SalesAdmitted.VALID.toDays());
  }

  @Override
  public int code() {
    return Code.FILE_REFERRED;
  }

  @Override
  public String note() {
    return name() + ' ' + count + ' ' + Amounts.note(totals);
  }

  @Override
  public String text() {
    return "A suspension stopped %s in file %s.".formatted(sales(), name());
  }
}
