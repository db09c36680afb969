package io.tallystick.fx.defaults.book;

import io.tallystick.fx.net.Net.Position;
import java.time.LocalDate;
import java.util.Optional;

/**
 * The notes that change a {@link DefaultBook}. Each states a value, never a difference, so applying
 * it twice has no effect. Amounts are minor units.
 */
public final class DefaultNotes {
  static final String HELD = "held";
  static final String SHORT = "short";
  static final String CLEARED = "cleared";
  static final String SUSPENDED = "suspended";
  static final String REINSTATED = "reinstated";
  static final String ORDERS = "orders";
  static final String CLAIM = "claim";
  static final String DUE = "due";
  static final String ALLOTTED = "allotted";
  static final String OWN = "own";
  static final String WITHDRAWN = "withdrawn";
  static final String COUNTED = "counted";
  static final String OVERDUE = "overdue";
  static final String DONE = "done";
  static final String LAPSED = "lapsed";

  private DefaultNotes() {}

  /** The close of a value date has run, and a short bank keeps the date open. */
  public static String held(LocalDate valueDate) {
    return HELD + ' ' + valueDate;
  }

  /** The value date of a {@link #held} note; empty for any other note. */
  public static Optional<LocalDate> heldDate(String note) {
    String[] words = note.split(" ");
    return words[0].equals(HELD) ? Optional.of(LocalDate.parse(words[1])) : Optional.empty();
  }

  public static String shortOn(String bank, LocalDate valueDate) {
    return SHORT + ' ' + bank + ' ' + valueDate;
  }

  /** The bank's pay-in is overdue before any close. The payment queue reads it. */
  public static String overdue(String bank) {
    return OVERDUE + ' ' + bank;
  }

  /** The bank is no longer short. */
  public static String cleared(String bank) {
    return CLEARED + ' ' + bank;
  }

  public static String suspended(String bank) {
    return SUSPENDED + ' ' + bank;
  }

  public static String reinstated(String bank) {
    return REINSTATED + ' ' + bank;
  }

  /** See {@link DefaultBook#nextOrder}. */
  public static String nextOrder(String bank, int number) {
    return ORDERS + ' ' + bank + ' ' + number;
  }

  public static String claim(Claim claim) {
    return String.join(
        " ",
        CLAIM,
        claim.defaulter(),
        claim.currency(),
        claim.member(),
        Long.toString(claim.share()),
        Long.toString(claim.recovered()),
        Long.toString(claim.writtenOff()));
  }

  /** Loss shares that a member has to pay on a date; 0 once they are collected. */
  public static String due(Position position, long amount) {
    return String.join(
        " ",
        DUE,
        position.member(),
        position.currency(),
        position.valueDate().toString(),
        Long.toString(amount));
  }

  /** Funds of a short currency that are reserved for a bank's pay-outs. */
  public static String allotted(String bank, String currency, long amount) {
    return ALLOTTED + ' ' + bank + ' ' + currency + ' ' + amount;
  }

  /** What a bank had paid in during a shortage and not used, when it was last {@link #counted}. */
  public static String own(String bank, String currency, long amount) {
    return OWN + ' ' + bank + ' ' + currency + ' ' + amount;
  }

  /** What a bank had been paid of its {@link #own} part, less refunds, at the same time. */
  public static String withdrawn(String bank, String currency, long amount) {
    return WITHDRAWN + ' ' + bank + ' ' + currency + ' ' + amount;
  }

  /**
   * The time of a currency's {@link #own} amounts.
   *
   * @param atNs nanoseconds since 1970; 0 once the shortage has ended
   */
  public static String counted(String currency, long atNs) {
    return COUNTED + ' ' + currency + ' ' + atNs;
  }

  public static String done(Order order) {
    return DONE + ' ' + order.note();
  }

  /**
   * An approved order was not carried out.
   *
   * @param code of the refusal
   */
  public static String lapsed(Order order, String code) {
    return LAPSED + ' ' + code + ' ' + order.note();
  }
}
