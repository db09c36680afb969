package io.tallystick.nostro.message;

import java.math.BigInteger;
import java.util.EnumMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks the lines of an MT942 against its fields 90C and 90D. A total is only an upper bound: it
 * may include entries below the floor limit, on other pages, and in earlier reports.
 */
final class MtTotals {
  private static final Pattern TOTAL = Pattern.compile("[0-9]{1,9} *([A-Z]{3}) *([0-9,.]+) *-?");

  private final String currency;
  private final Map<Side, BigInteger> listed = new EnumMap<>(Side.class);

  MtTotals(String currency) {
    this.currency = currency;
  }

  String currency() {
    return currency;
  }

  /** Banks differ in how they count reversals and expected entries, so these are left out. */
  void add(BankEntry entry) {
    if (entry.isBooked() && !entry.isReversal()) {
      listed.merge(entry.side(), BigInteger.valueOf(entry.amount()), BigInteger::add);
    }
  }

  void check(String tag, String value, MessageSource place) {
    Matcher total = TOTAL.matcher(value);
    if (!total.matches() || !place.currency(total.group(1)).equals(currency)) {
      throw place.malformed(
          "field " + tag + " is not a number of entries and a sum in " + currency);
    }
    BigInteger stated = BigInteger.valueOf(place.amount(total.group(2), currency));
    Side side = tag.equals("90C") ? Side.CREDIT : Side.DEBIT;
    if (listed.getOrDefault(side, BigInteger.ZERO).compareTo(stated) > 0) {
      throw place.malformed(
          "the entries add up to more than their total in field "
              + tag
              + ": ask the bank for a corrected report");
    }
  }
}
