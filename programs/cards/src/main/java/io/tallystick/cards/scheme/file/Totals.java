package io.tallystick.cards.scheme.file;

import io.tallystick.cards.scheme.error.ClearingError;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Running totals of a file: records, the sum of ARNs, debits and credits of each currency. */
final class Totals {
  /** Maximum number of records in a file, so that sums fit into a long. */
  static final int RECORDS_MAX = 9_000_000;

  /** More than ISO 4217 has. Further currencies cannot be in a valid trailer. */
  private static final int CURRENCIES_MAX = 400;

  private static final int HASHED_FROM = 7;
  private static final int HASHED_TO = 22;

  private final SortedMap<String, CurrencyTotal> currencies = new TreeMap<>();
  private int records;
  private int disputes;
  private long hash;

  /**
   * Adds a record. Unreadable values count as 0, so that an invalid record that its sender did not
   * count is rejected without the file.
   */
  void add(Line line) {
    if (records == RECORDS_MAX) {
      throw ClearingError.FILE_RECORDS_TOO_MANY.error("a file has at most " + RECORDS_MAX);
    }
    records++;
    if (line.fields() > Field.ARN.place()) {
      addHash(line);
    }
    if (line.isType('D')) {
      disputes++;
    } else if (line.fields() > Field.CURRENCY.place()) {
      addAmount(line);
    }
  }

  private void addHash(Line line) {
    int field = Field.ARN.place();
    if (line.length(field) == Tcf.ARN_DIGITS && line.isDigits(field)) {
      // The last 15 of the first 22 digits; the others vanish modulo 10^15.
      int start = line.start(field);
      hash = (hash + line.number(start + HASHED_FROM, start + HASHED_TO)) % Tcf.HASH_MODULUS;
    }
  }

  private void addAmount(Line line) {
    int field = Field.AMOUNT.place();
    boolean readable = line.isDigits(field) && line.length(field) <= Field.AMOUNT.charactersMax();
    long amount = readable ? line.number(field) : 0;
    int kind = Field.KIND.place();
    boolean isDebit = Kind.nearest(line.bytes(), line.start(kind), line.end(kind)).isDebit();
    boolean isReversal = line.length(Field.REVERSAL.place()) > 0;
    String currency = line.text(Field.CURRENCY.place());
    if (line.length(Field.CURRENCY.place()) == 3
        && (currencies.size() < CURRENCIES_MAX || currencies.containsKey(currency))) {
      currencies.merge(
          currency, CurrencyTotal.of(currency, isDebit != isReversal, amount), CurrencyTotal::plus);
    }
  }

  int records() {
    return records;
  }

  /** The records that are steps of disputes. They are in no total of a currency. */
  int disputes() {
    return disputes;
  }

  /** The sum of each ARN's first 22 digits, modulo 10^15. */
  long hash() {
    return hash;
  }

  /** Totals by currency, in the order of their codes. */
  List<CurrencyTotal> currencies() {
    return List.copyOf(currencies.values());
  }
}
