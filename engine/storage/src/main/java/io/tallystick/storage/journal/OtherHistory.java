package io.tallystick.storage.journal;

import java.util.Set;

/** The errors that mean that the journal has a different history; the node must stop settling. */
public final class OtherHistory {
  private static final Set<String> CODES =
      Set.of(
          "history_other_group",
          "history_newer_epoch",
          "history_other_restore",
          "journal_differs",
          "journal_ahead",
          "journal_moved",
          "journal_in_use");

  private OtherHistory() {}

  public static boolean includes(String code) {
    return CODES.contains(code);
  }
}
