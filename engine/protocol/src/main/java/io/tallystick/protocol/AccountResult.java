package io.tallystick.protocol;

import java.util.Locale;

/**
 * Result of an account creation, in order of precedence. Names, numbers and order are those of
 * TigerBeetle's 2026 releases (reference, create_accounts; its {@code created} is 0 here); numbers
 * from 1000 are ours.
 */
public enum AccountResult {
  CREATED(0),
  LINKED_EVENT_FAILED(1),
  LINKED_EVENT_CHAIN_OPEN(2),

  /**
   * The submitting key lacks permission or is no longer valid; applies to every row of its body,
   * before all other checks.
   */
  SUBMITTER_NOT_AUTHORISED(1013),
  TIMESTAMP_MUST_BE_ZERO(3),
  RESERVED_FIELD(4),
  RESERVED_FLAG(5),
  ID_MUST_NOT_BE_ZERO(6),
  ID_MUST_NOT_BE_INT_MAX(7),
  EXISTS_WITH_DIFFERENT_FLAGS(15),
  EXISTS_WITH_DIFFERENT_USER_DATA_128(16),
  EXISTS_WITH_DIFFERENT_USER_DATA_64(17),
  EXISTS_WITH_DIFFERENT_USER_DATA_32(18),
  EXISTS_WITH_DIFFERENT_LEDGER(19),
  EXISTS_WITH_DIFFERENT_CODE(20),
  EXISTS_WITH_DIFFERENT_OWNER(1055),
  EXISTS(21),

  /**
   * The request uses an internal id ({@code 0x…}) that does not exist yet. Decided when ids are
   * decoded, after a read barrier. The ledger itself never returns it, since ids never cease to
   * exist.
   */
  ID_NOT_IN_SCOPE(1004),
  FLAGS_ARE_MUTUALLY_EXCLUSIVE(8),
  DEBITS_PENDING_MUST_BE_ZERO(9),
  DEBITS_POSTED_MUST_BE_ZERO(10),
  CREDITS_PENDING_MUST_BE_ZERO(11),
  CREDITS_POSTED_MUST_BE_ZERO(12),
  LEDGER_MUST_NOT_BE_ZERO(13),

  LEDGER_NOT_FOUND(1000),
  CODE_MUST_NOT_BE_ZERO(14),
  /** Only the accounts of a private ledger can be opened for another owner. */
  LEDGER_NOT_PRIVATE(1056),
  /** Only the registrar or an operator opens accounts in a private ledger. */
  REGISTRAR_REQUIRED(1057),
  OWNER_NOT_FOUND(1058),
  /** The id is that of another ledger's issue account. */
  ISSUE_ACCOUNT_IN_USE(1059),
  /** With {@code debits_must_not_exceed_credits}, it could never issue anything. */
  ISSUE_ACCOUNT_MUST_NOT_BE_LIMITED(1060),
  /** An account of an issued ledger lacks {@code debits_must_not_exceed_credits}. */
  ACCOUNT_MUST_BE_LIMITED(1061),
  /** An account of an issued ledger lacks {@code history}. */
  HISTORY_REQUIRED(1062),

  /**
   * The number of accounts has reached {@code LedgerLimits.accountsMax()}, or the participant its
   * share.
   */
  TOO_MANY_ACCOUNTS(1005);

  private static final ResultNumbers<AccountResult> BY_NUMBER =
      new ResultNumbers<>(values(), AccountResult::number);

  private final int number;
  private final String wireName;

  AccountResult(int number) {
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
  public static AccountResult of(int number) {
    return BY_NUMBER.of(number);
  }
}
