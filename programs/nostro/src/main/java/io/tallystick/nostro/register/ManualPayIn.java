package io.tallystick.nostro.register;

import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;

/**
 * A pay-in that an operator has entered, and that no entry of the bank is matched with.
 *
 * @param isWaiting whether it still waits for approval
 */
public record ManualPayIn(String member, String reference, boolean isWaiting) {
  /** How commands name it, even if other members use the same reference. */
  public String name() {
    return member + '/' + reference;
  }

  /**
   * The place of an entry that is a manual pay-in of a member, or a draw if the member is empty.
   */
  public static Placement placement(String id, String member) {
    return Placement.of(Place.TYPED, id + ' ' + member);
  }

  static String id(Placement typed) {
    return typed.subject().substring(0, typed.subject().indexOf(' '));
  }

  public static String member(Placement typed) {
    return typed.subject().substring(typed.subject().indexOf(' ') + 1);
  }
}
