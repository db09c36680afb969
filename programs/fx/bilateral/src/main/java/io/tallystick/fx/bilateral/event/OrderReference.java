package io.tallystick.fx.bilateral.event;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reference of a payable's order, as in {@code N260107-1-B}, or {@code N260107-1.2-B} for the
 * second attempt. It ends with the counterparty, so that a debit names its pay-out even if a
 * recovery has lost the order.
 *
 * @param attempt from 1
 */
public record OrderReference(FixingName fixing, int attempt) {
  private static final Pattern FORM = Pattern.compile("(.+)-([0-9]{1,9})(?:\\.([0-9]{1,9}))?");

  /** Empty for a reference of another form. */
  public static Optional<OrderReference> parse(String counterparty, String reference) {
    String end = '-' + counterparty;
    if (!reference.endsWith(end)) {
      return Optional.empty();
    }
    Matcher parts = FORM.matcher(reference.substring(0, reference.length() - end.length()));
    if (!parts.matches()) {
      return Optional.empty();
    }
    FixingName fixing =
        new FixingName(counterparty, parts.group(1), Integer.parseInt(parts.group(2)));
    int attempt = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
    return Optional.of(new OrderReference(fixing, attempt));
  }

  @Override
  public String toString() {
    return fixing.reference() + (attempt == 1 ? "" : "." + attempt) + '-' + fixing.counterparty();
  }
}
