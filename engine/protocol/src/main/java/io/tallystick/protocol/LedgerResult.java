package io.tallystick.protocol;

import java.util.Locale;

/**
 * Result of a ledger declaration, in order of precedence. Numbers below 1000 have the same names as
 * in {@link AccountResult}.
 */
public enum LedgerResult {
  CREATED(0),

  /**
   * The submitting key lacks permission or is no longer valid; applies to every row of its body,
   * before all other checks.
   */
  SUBMITTER_NOT_AUTHORISED(1013),
  TIMESTAMP_MUST_BE_ZERO(3),
  RESERVED_FIELD(4),
  ID_MUST_NOT_BE_ZERO(6),

  /** The number does not fit 32 bits. */
  NUMBER_OUT_OF_RANGE(1006),
  EXISTS_WITH_DIFFERENT_CODE(20),

  /** Already declared with another scale. */
  EXISTS_WITH_DIFFERENT_SCALE(1007),
  EXISTS_WITH_DIFFERENT_ISSUE_ACCOUNT(1063),
  EXISTS_WITH_DIFFERENT_REGISTRAR(1064),
  EXISTS(21),

  /** The fields {@code ledger} and {@code id} contain different numbers. */
  LEDGER_NUMBER_DIFFERS(1008),

  /** Not a capital letter followed by at most 15 of {@code A-Z 0-9 . _ -}. */
  CODE_MALFORMED(1009),

  /** More decimal places than {@link LedgerRequest#SCALE_MAX}. */
  SCALE_OUT_OF_RANGE(1010),

  /** Another ledger uses the code. */
  CODE_ALREADY_USED(1011),
  /** The issue account exists already, is that of another ledger, or is the reserved id 2^128-1. */
  ISSUE_ACCOUNT_IN_USE(1059),
  REGISTRAR_NOT_FOUND(1065),

  /** The number of ledgers has reached {@code LedgerLimits.ledgersMax()}. */
  TOO_MANY_LEDGERS(1012);

  private static final ResultNumbers<LedgerResult> BY_NUMBER =
      new ResultNumbers<>(values(), LedgerResult::number);

  private final int number;
  private final String wireName;

  LedgerResult(int number) {
    this.number = number;
    this.wireName = name().toLowerCase(Locale.ROOT);
  }

  /** The number in records, entries and binary responses. */
  public int number() {
    return number;
  }

  /** The name in JSON, such as {@code exists}. */
  public String wireName() {
    return wireName;
  }

  /** Always false: a refusal uses up only ids of transfers. */
  public boolean transientResult() {
    return false;
  }

  /**
   * The result with this number.
   *
   * @throws io.tallystick.base.TallystickException {@code result_unknown} (DAMAGED)
   */
  public static LedgerResult of(int number) {
    return BY_NUMBER.of(number);
  }
}
