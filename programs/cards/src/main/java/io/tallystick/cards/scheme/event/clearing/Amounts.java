package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.program.currency.Money;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Amounts in the notes and texts of events. */
final class Amounts {
  /** Maximum number of currencies whose totals fit into a note. */
  static final int CURRENCIES_MAX = 18;

  private static final Pattern TOTALS = Pattern.compile("([A-Z]{3}(:\\d+){3}(;|$))+");

  private Amounts() {}

  /** Such as {@code EUR:2:75000:0;USD:1:500:0}. */
  static String note(List<CurrencyTotal> totals) {
    return totals.stream()
        .limit(CURRENCIES_MAX)
        .map(CurrencyTotal::toString)
        .collect(Collectors.joining(";"));
  }

  /** Parses the text of {@link #note}; empty for any other. */
  static Optional<List<CurrencyTotal>> parse(String note) {
    if (!TOTALS.matcher(note).matches()) {
      return note.isEmpty() ? Optional.of(List.of()) : Optional.empty();
    }
    try {
      return Optional.of(Stream.of(note.split(";")).map(CurrencyTotal::parse).toList());
    } catch (NumberFormatException tooLarge) {
      return Optional.empty();
    }
  }

  /** Such as {@code 1,250.00 EUR}. A made-up note may name any currency. */
  static String text(long minorUnits, String currency) {
    try {
      return Money.named(minorUnits, currency);
    } catch (IllegalArgumentException unknownCurrency) {
      return minorUnits + " minor units of " + currency;
    }
  }
}
