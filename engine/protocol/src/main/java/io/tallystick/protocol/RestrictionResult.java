package io.tallystick.protocol;

import java.util.Locale;

/**
 * Result of restricting an existing account, in order of precedence. Numbers shared with other
 * results have the same meaning.
 */
public enum RestrictionResult {
  /** The account is restricted from now on. */
  CREATED(0),
  SUBMITTER_NOT_AUTHORISED(1013),
  TIMESTAMP_MUST_BE_ZERO(3),
  RESERVED_FIELD(4),
  ACCOUNT_NOT_FOUND(1043),
  /** The submitter is neither the account's owner nor an operator. */
  ACCOUNT_NOT_OWNED(1014),
  /** The account was already restricted. */
  EXISTS(21);

  private static final ResultNumbers<RestrictionResult> BY_NUMBER =
      new ResultNumbers<>(values(), RestrictionResult::number);

  private final int number;
  private final String wireName;

  RestrictionResult(int number) {
    this.number = number;
    this.wireName = name().toLowerCase(Locale.ROOT);
  }

  /** The number in refusal digests and between nodes. */
  public int number() {
    return number;
  }

  /** The name in JSON, such as {@code exists}. */
  public String wireName() {
    return wireName;
  }

  /**
   * The result with this number.
   *
   * @throws io.tallystick.base.TallystickException {@code result_unknown} (DAMAGED)
   */
  public static RestrictionResult of(int number) {
    return BY_NUMBER.of(number);
  }
}
