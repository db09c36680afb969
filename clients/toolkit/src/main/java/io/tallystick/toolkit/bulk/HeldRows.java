package io.tallystick.toolkit.bulk;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.util.HashMap;
import java.util.Map;

/**
 * Ids whose rows are held back, with the reason. Such a row is not sent and uses up no id, so it
 * can settle once corrected. Ids are compared as in the operator's scope, for every sender.
 */
final class HeldRows {
  /** Maximum number of remembered ids; beyond it every row is held back. */
  static final int IDS_MAX = 200_000;

  /**
   * Reason for holding rows back.
   *
   * @param code stable name, appended to the column's: {@code debit_account_not_found}
   * @param words explanation with the remedy
   */
  record Reason(String code, String words) {}

  private static final Reason TOO_MANY =
      new Reason(
          "held_back",
          "too many rows have problems to track them all; correct the reported ones and import"
              + " again");

  private final Map<Id, Reason> reasons = new HashMap<>();
  private boolean overflowed;

  /** Holds back rows with this id. The first reason wins. */
  void hold(Id id, Reason reason) {
    if (reasons.size() < IDS_MAX) {
      reasons.putIfAbsent(id, reason);
    } else {
      overflowed |= !reasons.containsKey(id);
    }
  }

  /** Reason for holding back this id; null if it is not held back. */
  Reason reason(Id id) {
    return reasons.getOrDefault(id, overflowed ? TOO_MANY : null);
  }

  boolean isEmpty() {
    return reasons.isEmpty();
  }

  /**
   * Rejects an id that is held back.
   *
   * @throws TallystickException UNPROCESSABLE, with the column as its field
   */
  void check(Id id, String column, String text) {
    Reason reason = reason(id);
    if (reason != null) {
      throw TallystickException.field(
          ErrorKind.UNPROCESSABLE,
          column + "_" + reason.code(),
          column,
          null,
          reason.words() + " (" + text + ")");
    }
  }
}
