package io.tallystick.protocol;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Result of a transfer, in order of precedence. Names, numbers and order are those of TigerBeetle's
 * 2026 releases (reference, create_transfers; its {@code created} is 0 here). Numbers from 1000 are
 * ours, at the position of their checks in this ledger.
 */
public enum TransferResult {
  CREATED(0),
  LINKED_EVENT_FAILED(1),
  LINKED_EVENT_CHAIN_OPEN(2),

  /**
   * The submitting key lacks permission or is no longer valid; applies to every row of its body,
   * before all other checks.
   */
  SUBMITTER_NOT_AUTHORISED(1013),
  TIMESTAMP_MUST_BE_ZERO(3),
  RESERVED_FLAG(4),
  ID_MUST_NOT_BE_ZERO(5),
  ID_MUST_NOT_BE_INT_MAX(6),
  EXISTS_WITH_DIFFERENT_FLAGS(36),
  EXISTS_WITH_DIFFERENT_PENDING_ID(40),
  EXISTS_WITH_DIFFERENT_TIMEOUT(44),
  EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID(37),
  EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID(38),
  EXISTS_WITH_DIFFERENT_AMOUNT(39),
  EXISTS_WITH_DIFFERENT_USER_DATA_128(41),
  EXISTS_WITH_DIFFERENT_USER_DATA_64(42),
  EXISTS_WITH_DIFFERENT_USER_DATA_32(43),
  EXISTS_WITH_DIFFERENT_LEDGER(67),
  EXISTS_WITH_DIFFERENT_CODE(45),
  EXISTS(46),
  ID_ALREADY_FAILED(68),

  /**
   * The request uses an internal id ({@code 0x…}) that does not exist yet. Decided when ids are
   * decoded, after a read barrier. The ledger itself never returns it, since ids never cease to
   * exist.
   */
  ID_NOT_IN_SCOPE(1004),
  /** The submitting key is limited to other kinds of transfer. */
  TRANSFER_NOT_PERMITTED(1066),
  FLAGS_ARE_MUTUALLY_EXCLUSIVE(7),
  DEBIT_ACCOUNT_ID_MUST_NOT_BE_ZERO(8),
  DEBIT_ACCOUNT_ID_MUST_NOT_BE_INT_MAX(9),
  CREDIT_ACCOUNT_ID_MUST_NOT_BE_ZERO(10),
  CREDIT_ACCOUNT_ID_MUST_NOT_BE_INT_MAX(11),
  ACCOUNTS_MUST_BE_DIFFERENT(12),
  PENDING_ID_MUST_BE_ZERO(13),
  PENDING_ID_MUST_NOT_BE_ZERO(14),
  PENDING_ID_MUST_NOT_BE_INT_MAX(15),
  PENDING_ID_MUST_BE_DIFFERENT(16),
  TIMEOUT_RESERVED_FOR_PENDING_TRANSFER(17),
  CLOSING_TRANSFER_MUST_BE_PENDING(64),
  /** An escrow without an expiry could lock the payer's money for ever. */
  ESCROW_NEEDS_TIMEOUT(1050),
  LEDGER_MUST_NOT_BE_ZERO(19),

  LEDGER_NOT_FOUND(1000),
  CODE_MUST_NOT_BE_ZERO(20),

  /**
   * The submitter does not own the debit account (for a post or void, that of the pending
   * transfer), or the credit account to be closed or balanced.
   */
  ACCOUNT_NOT_OWNED(1014),

  /** The debit account is guarded, and the transfer has no grant. */
  AUTHORISATION_REQUIRED(1001),

  /** The grant comes from an earlier incarnation of the account's actor. */
  AUTHORISATION_STALE(1002),
  DEBIT_ACCOUNT_NOT_FOUND(21),
  CREDIT_ACCOUNT_NOT_FOUND(22),
  ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER(23),
  TRANSFER_MUST_HAVE_THE_SAME_LEDGER_AS_ACCOUNTS(24),
  PENDING_TRANSFER_NOT_FOUND(25),
  PENDING_TRANSFER_NOT_PENDING(26),
  PENDING_TRANSFER_HAS_DIFFERENT_DEBIT_ACCOUNT_ID(27),
  PENDING_TRANSFER_HAS_DIFFERENT_CREDIT_ACCOUNT_ID(28),
  PENDING_TRANSFER_HAS_DIFFERENT_LEDGER(29),
  PENDING_TRANSFER_HAS_DIFFERENT_CODE(30),
  EXCEEDS_PENDING_TRANSFER_AMOUNT(31),
  PENDING_TRANSFER_HAS_DIFFERENT_AMOUNT(32),
  PENDING_TRANSFER_ALREADY_POSTED(33),
  PENDING_TRANSFER_ALREADY_VOIDED(34),
  PENDING_TRANSFER_EXPIRED(35),
  /** The chain does not start with a decision of the escrow's agent. */
  AGENT_REQUIRED(1052),
  /** Only the payee or an operator can end a hash lock. */
  ESCROW_NOT_YOURS(1054),
  /** The fulfilment is missing, does not meet the condition, or the row posts no hash lock. */
  FULFILMENT_WRONG(1053),
  DEBIT_ACCOUNT_ALREADY_CLOSED(65),
  CREDIT_ACCOUNT_ALREADY_CLOSED(66),
  /**
   * The credit account is restricted, and the submitter is neither its owner nor an operator.
   * Applies to transfers, holds and posts of any amount, never to voids.
   */
  CREDIT_ACCOUNT_RESTRICTED(1049),
  AGENT_ACCOUNT_NOT_FOUND(1051),
  OVERFLOWS_DEBITS_PENDING(47),
  OVERFLOWS_CREDITS_PENDING(48),
  OVERFLOWS_DEBITS_POSTED(49),
  OVERFLOWS_CREDITS_POSTED(50),
  OVERFLOWS_DEBITS(51),
  OVERFLOWS_CREDITS(52),
  OVERFLOWS_TIMEOUT(53),
  EXCEEDS_CREDITS(54),
  /**
   * A participant's transfer or hold to another owner would raise its position above its cap. If
   * such a payer lacks the funds or the headroom, the payee's overflows are not checked.
   */
  EXCEEDS_NET_DEBIT_CAP(1067),
  EXCEEDS_DEBITS(55),

  /**
   * The number of open pending transfers has reached {@code LedgerLimits.pendingsMax()}, or the
   * debit account's owner its share.
   */
  TOO_MANY_PENDING(1003),

  /**
   * A closing credit to a guarded account. Only its own debits can close it, subject to its policy,
   * or an operator's block.
   */
  CREDIT_ACCOUNT_GUARDED(1048);

  private static final ResultNumbers<TransferResult> BY_NUMBER =
      new ResultNumbers<>(values(), TransferResult::number);

  private static final Map<String, TransferResult> BY_NAME =
      Arrays.stream(values())
          .collect(Collectors.toUnmodifiableMap(TransferResult::wireName, result -> result));

  private final int number;
  private final String wireName;

  TransferResult(int number) {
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

  /** The remedy for a refusal that the caller cannot correct in its request; otherwise empty. */
  public String remedy() {
    return this == EXCEEDS_NET_DEBIT_CAP
        ? "The participant can pay only what it has received, plus its net debit cap, which is 0 for a new one. Send the same id again once it has received funds, or an operator has raised the cap: participant update CODE --cap LEDGER=AMOUNT."
        : "";
  }

  /**
   * Whether the same request could later have a different result. Such a refusal uses up the id:
   * later requests return {@code id_already_failed}.
   */
  public boolean transientResult() {
    return switch (this) {
      case DEBIT_ACCOUNT_NOT_FOUND,
          CREDIT_ACCOUNT_NOT_FOUND,
          PENDING_TRANSFER_NOT_FOUND,
          EXCEEDS_CREDITS,
          EXCEEDS_DEBITS,
          DEBIT_ACCOUNT_ALREADY_CLOSED,
          CREDIT_ACCOUNT_ALREADY_CLOSED,
          LEDGER_NOT_FOUND ->
          true;
      default -> false;
    };
  }

  /** Whether the refusal with this name uses up the transfer's id; see {@link #transientResult}. */
  public static boolean burnsId(String wireName) {
    return named(wireName).filter(TransferResult::transientResult).isPresent();
  }

  /** The result with this name in JSON; empty if this release does not know the name. */
  public static Optional<TransferResult> named(String wireName) {
    return Optional.ofNullable(BY_NAME.get(wireName));
  }

  /**
   * The result with this number.
   *
   * @throws io.tallystick.base.TallystickException {@code result_unknown} (DAMAGED)
   */
  public static TransferResult of(int number) {
    return BY_NUMBER.of(number);
  }
}
