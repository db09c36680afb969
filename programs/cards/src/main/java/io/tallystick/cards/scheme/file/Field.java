package io.tallystick.cards.scheme.file;

import java.util.Locale;

/** Fields of a presentment, in order after {@code P|}. */
public enum Field {
  ARN(Tcf.ARN_DIGITS),
  KIND(6),
  CYCLE(5),
  REVERSAL(1),
  MORE(1),
  CARD(50),
  AMOUNT(12),
  CURRENCY(3),
  DATE(10),
  MCC(4),
  MERCHANT(15),
  TERMINAL(8),
  NAME(25),
  CITY(13),
  COUNTRY(2),
  ENTRY(11),
  AUTHORISATION(6),
  NETWORK_ID(15),
  RRN(12),
  PRODUCT(8),
  ORIGINAL_ARN(Tcf.ARN_DIGITS),
  TEXT(100);

  /** Number of fields in a presentment. */
  public static final int COUNT = values().length;

  private final int charactersMax;
  private final String wireName;

  Field(int charactersMax) {
    this.charactersMax = charactersMax;
    this.wireName = name().toLowerCase(Locale.ROOT);
  }

  /** Maximum length in code points. */
  public int charactersMax() {
    return charactersMax;
  }

  /** Whether people write it, so that card numbers in it are masked. Identifiers are not. */
  public boolean isFreeText() {
    return this == NAME || this == CITY || this == TEXT;
  }

  /** The field's index in a line; index 0 is the line's type. */
  @SuppressWarnings("EnumOrdinal") // The order of the fields is the format.
  int place() {
    return ordinal() + 1;
  }

  /** The name in result files and messages, such as {@code original_arn}. */
  public String wireName() {
    return wireName;
  }
}
