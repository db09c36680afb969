package io.tallystick.cards.scheme.file;

/** Constants of the format TCF1. */
public final class Tcf {
  /** The format's name in the header. */
  public static final String NAME = "TCF1";

  /** Digits of an acquirer reference number. */
  public static final int ARN_DIGITS = 23;

  /** Maximum amount of a record in minor units: 10^12 - 1. */
  public static final long AMOUNT_MAX = 999_999_999_999L;

  /** Maximum length of a line in bytes, without line feed. */
  public static final int LINE_BYTES_MAX = 2_048;

  /** Maximum length of the trailer in bytes: enough for totals in all currencies. */
  public static final int TRAILER_BYTES_MAX = 16_384;

  /** Maximum age of a transaction in days when its file is accepted. */
  public static final int AGE_DAYS_MAX = 180;

  /** Modulus of the sum of ARNs: 10^15. */
  public static final long HASH_MODULUS = 1_000_000_000_000_000L;

  static final byte SEPARATOR = '|';

  /** Digits of the shortest card number. */
  static final int CARD_DIGITS_MIN = 12;

  /** Digits of the longest card number. */
  static final int CARD_DIGITS_MAX = 19;

  private Tcf() {}
}
