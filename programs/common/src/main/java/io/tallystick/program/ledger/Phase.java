package io.tallystick.program.ledger;

import io.tallystick.base.Checks;

/**
 * The part that a transfer plays in a two-phase transfer.
 *
 * @param hold the hold that it ends, or {@link PublicId#NONE}
 * @param timeoutSeconds of a hold; otherwise 0
 */
public record Phase(Type type, PublicId hold, int timeoutSeconds) {
  /** A transfer that moves its amount at once. */
  public static final Phase SINGLE = new Phase(Type.SINGLE, PublicId.NONE, 0);

  /** Only the ledger writes an {@code EXPIRY}; it has no id. */
  public enum Type {
    SINGLE,
    HOLD,
    POST,
    VOID,
    EXPIRY
  }

  /**
   * A hold.
   *
   * @param timeoutSeconds at least 1, since 0 would never expire
   */
  public static Phase holding(int timeoutSeconds) {
    Checks.that(timeoutSeconds > 0, "a hold of a program expires");
    return new Phase(Type.HOLD, PublicId.NONE, timeoutSeconds);
  }

  /** Moves the transfer's amount, at most that of the hold, and releases the rest. */
  public static Phase posting(PublicId hold) {
    return new Phase(Type.POST, hold, 0);
  }

  public static Phase voiding(PublicId hold) {
    return new Phase(Type.VOID, hold, 0);
  }

  public boolean endsHold() {
    return type != Type.SINGLE && type != Type.HOLD;
  }
}
