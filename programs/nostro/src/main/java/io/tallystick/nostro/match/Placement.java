package io.tallystick.nostro.match;

/**
 * Where a payment is booked, and for whom.
 *
 * @param subject the member, the pay-out, the typed pay-in's id and member, or the key that offset
 *     payments share; for an open payment the member that it probably belongs to, or empty
 * @param remark why an open payment is open; empty if no rule applies to it
 * @param isAlarm whether an open payment may mean that money is lost or was paid twice
 */
public record Placement(Place place, String subject, String remark, boolean isAlarm) {
  public static final Placement SUSPENSE = of(Place.SUSPENSE, "");

  /** A placement without a remark. */
  public static Placement of(Place place, String subject) {
    return new Placement(place, subject, "", /* isAlarm= */ false);
  }
}
