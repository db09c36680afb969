package io.tallystick.fx.defaults.book;

import io.tallystick.fx.net.Net.Position;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The notes that change a {@link DefaultBook}: the name in lower case, then the words that each
 * constant lists. A note states a value, never a difference, so applying it twice has no effect.
 * Amounts are minor units.
 */
public enum Note {
  /** {@code DATE}: the close of a value date has run, and a short bank keeps the date open. */
  HELD,
  /** {@code BANK DATE}: the bank was short on that value date. */
  SHORT,
  /** {@code BANK}: its pay-in is overdue before any close. The payment queue reads it. */
  OVERDUE,
  /** {@code BANK}: it is no longer short. */
  CLEARED,
  /** {@code BANK}. */
  SUSPENDED,
  /** {@code BANK}. */
  REINSTATED,
  /** {@code BANK NUMBER}: see {@link DefaultBook#nextOrder}. */
  ORDERS,
  /** The components of a {@link Claim}, in their order. */
  CLAIM,
  /** {@code MEMBER CURRENCY DATE AMOUNT}: loss shares to pay then; 0 once they are collected. */
  DUE,
  /** {@code BANK CURRENCY AMOUNT}: funds of a short currency that are reserved for its pay-outs. */
  ALLOTTED,
  /** {@code BANK CURRENCY AMOUNT}: paid in during a shortage and not used, as last counted. */
  OWN,
  /** {@code BANK CURRENCY AMOUNT}: paid out of its own part, less refunds, at the same time. */
  WITHDRAWN,
  /** {@code CURRENCY NANOSECONDS}: the time of that count; 0 once the shortage has ended. */
  COUNTED,
  /** {@code ORDER}: an approved order was carried out. */
  DONE,
  /** {@code CODE ORDER}: an approved order was refused with that code. */
  LAPSED;

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String of(Object... words) {
    return word()
        + ' '
        + Arrays.stream(words).map(Object::toString).collect(Collectors.joining(" "));
  }

  public static String claim(Claim claim) {
    return CLAIM.of(
        claim.defaulter(),
        claim.currency(),
        claim.member(),
        claim.share(),
        claim.recovered(),
        claim.writtenOff());
  }

  public static String due(Position position, long amount) {
    return DUE.of(position.member(), position.currency(), position.valueDate(), amount);
  }

  public boolean begins(String note) {
    return note.startsWith(word() + ' ');
  }
}
