package io.tallystick.cards.file;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Running totals of a file: records, the sum of ARNs, debits and credits of each currency. */
final class Totals {
  /** Maximum number of records in a file, so that sums fit into a long. */
  static final int RECORDS_MAX = 9_000_000;

  /** More than ISO 4217 has. Further currencies cannot be in a valid trailer. */
  private static final int CURRENCIES_MAX = 400;

  private static final int HASHED_FROM = 7;
  private static final int HASHED_TO = 22;

  private final List<Sum> sums = new ArrayList<>();
  private final Sum unreadable = new Sum("");
  private Sum latest = unreadable;
  private int records;
  private int disputes;
  private long hash;

  private static final class Sum {
    private final String currency;
    private long count;
    private long debits;
    private long credits;

    private Sum(String currency) {
      this.currency = currency;
    }

    private CurrencyTotal total() {
      return new CurrencyTotal(currency, count, debits, credits);
    }
  }

  /**
   * Adds a record. Unreadable values count as 0, so that an invalid record that its sender did not
   * count is rejected without the file.
   */
  void add(Line line) {
    if (records == RECORDS_MAX) {
      throw TallystickException.of(
          ErrorKind.TOO_LARGE, "file_records_too_many", "a file has at most " + RECORDS_MAX);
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

  /** Adds a record that is being written. */
  void add(String arn, Kind kind, boolean reversal, String currency, long amount) {
    add(arn);
    add(sum(currency), kind.isDebit() != reversal, amount);
  }

  /** Counts a record that is being written, without an amount. */
  void add(String arn) {
    records++;
    hash = (hash + Long.parseLong(arn, HASHED_FROM, HASHED_TO, 10)) % Tcf.HASH_MODULUS;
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
    int amount = Field.AMOUNT.place();
    boolean readable = line.isDigits(amount) && line.length(amount) <= Field.AMOUNT.charactersMax();
    int kind = Field.KIND.place();
    boolean debit = Kind.nearest(line.bytes(), line.start(kind), line.end(kind)).isDebit();
    boolean reversal = line.length(Field.REVERSAL.place()) > 0;
    add(
        sum(line),
        debit != reversal,
        readable ? line.number(line.start(amount), line.end(amount)) : 0);
  }

  private static void add(Sum sum, boolean debit, long amount) {
    sum.count++;
    if (debit) {
      sum.debits += amount;
    } else {
      sum.credits += amount;
    }
  }

  private Sum sum(Line line) {
    int field = Field.CURRENCY.place();
    String known = latest.currency;
    int start = line.start(field);
    if (line.length(field) == 3
        && known.length() == 3
        && line.bytes()[start] == known.charAt(0)
        && line.bytes()[start + 1] == known.charAt(1)
        && line.bytes()[start + 2] == known.charAt(2)) {
      return latest;
    }
    return line.length(field) == 3 ? sum(line.text(field)) : unreadable;
  }

  private Sum sum(String currency) {
    for (Sum sum : sums) {
      if (sum.currency.equals(currency)) {
        latest = sum;
        return sum;
      }
    }
    if (sums.size() == CURRENCIES_MAX) {
      return unreadable;
    }
    latest = new Sum(currency);
    sums.add(latest);
    return latest;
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
    return sums.stream()
        .map(Sum::total)
        .sorted(Comparator.comparing(CurrencyTotal::currency))
        .toList();
  }
}
