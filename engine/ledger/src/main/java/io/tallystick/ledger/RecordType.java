package io.tallystick.ledger;

/** Types of stored records. Their numbers are part of the records. */
public final class RecordType {
  /** A ledger was declared. */
  public static final int LEDGER_DECLARED = 1;

  /** An account was created. */
  public static final int ACCOUNT_CREATED = 2;

  /** A transfer took effect: single-phase, pending, post or void. */
  public static final int TRANSFER_CREATED = 3;

  /**
   * A transfer was refused with a result that uses up its id. Not part of any account's chain of
   * records.
   */
  public static final int TRANSFER_REFUSED = 4;

  /** A pending transfer expired, and its amount was released. */
  public static final int PENDING_EXPIRED = 5;

  /** An account actor claimed its account. */
  public static final int ACTOR_CLAIMED = 6;

  /** A participant's key was added, rotated, revoked or recovered. */
  public static final int KEY_CHANGED = 7;

  /** A setting changed. */
  public static final int SETTING_CHANGED = 8;

  /** A participant was created or changed. */
  public static final int PARTICIPANT_CHANGED = 9;

  /** An existing account was restricted. From format 3 on. */
  public static final int ACCOUNT_RESTRICTED = 10;

  private RecordType() {}

  /** The name in JSON, such as {@code transfer_created}; {@code unknown_N} for unknown numbers. */
  public static String wireName(int type) {
    return switch (type) {
      case LEDGER_DECLARED -> "ledger_declared";
      case ACCOUNT_CREATED -> "account_created";
      case TRANSFER_CREATED -> "transfer_created";
      case TRANSFER_REFUSED -> "transfer_refused";
      case PENDING_EXPIRED -> "pending_expired";
      case ACTOR_CLAIMED -> "actor_claimed";
      case KEY_CHANGED -> "key_changed";
      case SETTING_CHANGED -> "setting_changed";
      case PARTICIPANT_CHANGED -> "participant_changed";
      case ACCOUNT_RESTRICTED -> "account_restricted";
      default -> "unknown_" + type;
    };
  }
}
