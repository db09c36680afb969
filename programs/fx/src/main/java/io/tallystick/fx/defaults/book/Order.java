package io.tallystick.fx.defaults.book;

import io.tallystick.fx.currency.CurrencyPair;
import java.math.BigDecimal;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An operator's step in a default. A second person approves its {@link #note}, so that states all
 * terms, with amounts in whole units and the decimal places of their currency.
 */
public sealed interface Order {
  /** Ends a note, before the reference. */
  String REFERENCE = ", reference ";

  /** The defaulter. */
  String bank();

  String note();

  /** Equal for a request and its repeats. */
  default String key() {
    return note();
  }

  /** Equal for rival requests, which differ only in their amount or reference. */
  String matter();

  /**
   * Distinguishes orders with equal terms.
   *
   * @param number from {@link DefaultBook#nextOrder}
   * @param reference the operator's; may be empty
   */
  record Serial(int number, String reference) {
    @Override
    public String toString() {
      return "order " + number + (reference.isEmpty() ? "" : REFERENCE + reference);
    }
  }

  record Suspend(String bank, Serial serial) implements Order {
    @Override
    public String note() {
      return "suspend " + bank + " as " + serial;
    }

    @Override
    public String matter() {
      return "suspend " + bank + ' ' + serial.number();
    }
  }

  record Reinstate(String bank, Serial serial) implements Order {
    @Override
    public String note() {
      return "reinstate " + bank + " as " + serial;
    }

    @Override
    public String matter() {
      return "reinstate " + bank + ' ' + serial.number();
    }
  }

  /**
   * @param amount the debt at the time of the request; no more than this is shared
   */
  record ShareLoss(String bank, String currency, BigDecimal amount, Serial serial)
      implements Order {
    @Override
    public String note() {
      return "share-loss %s %s %s as %s".formatted(bank, currency, amount.toPlainString(), serial);
    }

    @Override
    public String matter() {
      return "share-loss " + bank + ' ' + currency + ' ' + serial.number();
    }
  }

  /**
   * @param amount the unrecovered loss at the time of the request; a larger one is not written off
   * @param left by currency, the unsold long balances that the bank may keep
   */
  record WriteOff(
      String bank,
      String currency,
      BigDecimal amount,
      SortedMap<String, BigDecimal> left,
      Serial serial)
      implements Order {
    private static final String LEAVING = "leaving";

    @Override
    public String note() {
      StringBuilder note =
          new StringBuilder("write-off " + bank + ' ' + currency + ' ' + amount.toPlainString());
      left.forEach(
          (sold, units) ->
              note.append(" %s %s %s".formatted(LEAVING, sold, units.toPlainString())));
      return note + (left.isEmpty() ? "" : " to " + bank) + " as " + serial;
    }

    private static WriteOff read(String[] words, Serial serial) {
      SortedMap<String, BigDecimal> left = new TreeMap<>();
      for (int at = 4; words[at].equals(LEAVING); at += 3) {
        left.put(words[at + 1], new BigDecimal(words[at + 2]));
      }
      return new WriteOff(words[1], words[2], new BigDecimal(words[3]), left, serial);
    }

    @Override
    public String matter() {
      return "write-off " + bank + ' ' + currency + ' ' + serial.number();
    }
  }

  /**
   * The provider pays {@code amount} of {@code currency}, and receives {@code bought} of the other
   * currency of the pair.
   */
  record Cover(
      String bank,
      String currency,
      BigDecimal amount,
      String provider,
      BigDecimal bought,
      Quote quote,
      String reference)
      implements Order {
    public String boughtCurrency() {
      return quote.pair().other(currency);
    }

    @Override
    public String note() {
      String paid = currency + ' ' + amount.toPlainString();
      String sold = boughtCurrency() + ' ' + bought.toPlainString();
      String rate = quote.pair() + " " + quote.rate().toPlainString();
      return "cover %s %s from %s for %s at %s".formatted(bank, paid, provider, sold, rate)
          + REFERENCE
          + reference;
    }

    @Override
    public String key() {
      return key(bank, reference);
    }

    @Override
    public String matter() {
      return key();
    }

    public static String key(String bank, String reference) {
      return "cover " + bank + ' ' + reference;
    }
  }

  /** Reads a {@link #note}. */
  static Order read(String note) {
    String[] parts = note.split(REFERENCE, 2);
    String reference = parts.length == 2 ? parts[1] : "";
    String[] words = parts[0].split(" ");
    if (words[0].equals("cover")) {
      return new Cover(
          words[1],
          words[2],
          new BigDecimal(words[3]),
          words[5],
          new BigDecimal(words[8]),
          new Quote(CurrencyPair.parse(words[10]), new BigDecimal(words[11])),
          reference);
    }
    Serial serial = new Serial(Integer.parseInt(words[words.length - 1]), reference);
    return switch (words[0]) {
      case "suspend" -> new Suspend(words[1], serial);
      case "reinstate" -> new Reinstate(words[1], serial);
      case "share-loss" -> new ShareLoss(words[1], words[2], new BigDecimal(words[3]), serial);
      case "write-off" -> WriteOff.read(words, serial);
      default -> throw new IllegalArgumentException("not the note of an order: " + note);
    };
  }
}
