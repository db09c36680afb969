package io.tallystick.ordering.raft;

import io.tallystick.ordering.error.OrderingError;

/** Type of a log entry. The numbers are part of the log's binary format. */
public enum EntryKind {
  /**
   * No content: the first entry of every term, which allows a new leader to commit earlier entries.
   */
  NO_OP(1),
  /** Content of the application. */
  PAYLOAD(2),
  /** The members of the group from this entry on ({@link Membership#encode}). */
  MEMBERSHIP(3);

  private final int number;

  EntryKind(int number) {
    this.number = number;
  }

  /** The number in stored records, 1 … 127. */
  public int number() {
    return number;
  }

  /**
   * @throws io.tallystick.base.TallystickException {@code DAMAGED} for an unknown number
   */
  public static EntryKind of(int number) {
    return switch (number) {
      case 1 -> NO_OP;
      case 2 -> PAYLOAD;
      case 3 -> MEMBERSHIP;
      default ->
          throw OrderingError.ENTRY_KIND_UNKNOWN.error("unknown kind of log entry: " + number);
    };
  }
}
