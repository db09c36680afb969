package io.tallystick.program.ledger;

import io.tallystick.client.UserData;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The note {@code KIND REFERENCE by WHO} of a transfer that an operator has entered. Reference and
 * name are any text, so {@code user_data_32} holds the reference's length in chars.
 */
public final class ReferenceNote {
  private static final String BY = " by ";

  private ReferenceNote() {}

  /** Returns the row with the note and the length of its reference. */
  public static Posting on(Posting row, String kind, String reference, String who) {
    return row.with(new UserData(Id.ZERO, 0, reference.length()))
        .with(kind + ' ' + reference + BY + who);
  }

  /** The reference of a transfer; empty if it does not state the length. */
  public static Optional<String> reference(Settled row, String kind) {
    int from = kind.length() + 1;
    int length = row.data().data32();
    return length == 0 ? Optional.empty() : Optional.of(row.note().substring(from, from + length));
  }

  /**
   * The reference of a transfer of any release. Those up to b8628f67 did not state the length.
   *
   * @param isItsOwn whether the transfer's id follows from a reference
   */
  public static String reference(Settled row, String kind, Predicate<String> isItsOwn) {
    return reference(row, kind)
        .orElseGet(() -> cut(row.note().substring(kind.length() + 1), isItsOwn));
  }

  private static String cut(String text, Predicate<String> isItsOwn) {
    int end = text.indexOf(BY);
    int next = text.indexOf(BY, end + 1);
    while (next >= 0 && !isItsOwn.test(text.substring(0, end))) {
      end = next;
      next = text.indexOf(BY, end + 1);
    }
    return end < 0 ? text : text.substring(0, end);
  }
}
