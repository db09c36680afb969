package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.Optional;

/**
 * Where a payment is booked, and for whom.
 *
 * @param subject the member, the pay-out, the manual pay-in's id and member, or the key that offset
 *     payments share; for an open payment the member that it probably belongs to, or empty
 * @param remark why an open payment is open; empty if no rule applies to it
 * @param isAlarm whether an open payment may mean that money is lost or was paid twice
 * @param valueDate present while the money of a forward-dated credit waits to reach this place
 */
public record Placement(
    Place place, String subject, String remark, boolean isAlarm, Optional<LocalDate> valueDate) {
  public static final Placement SUSPENSE = of(Place.SUSPENSE, "");
  public static final Placement HELD = of(Place.HELD, "");
  public static final Placement VOID = of(Place.VOID, "");
  public static final Placement BATCH = of(Place.BATCH, "");
  public static final Placement SWEEP = of(Place.SWEEP, "");

  /** A placement whose money is there at once. */
  public Placement(Place place, String subject, String remark, boolean isAlarm) {
    this(place, subject, remark, isAlarm, Optional.empty());
  }

  /** A placement without a remark. */
  public static Placement of(Place place, String subject) {
    return new Placement(place, subject, "", /* isAlarm= */ false);
  }

  public Placement because(String why) {
    return new Placement(place, subject, why, isAlarm, valueDate);
  }

  public static Placement closed(String why) {
    return of(Place.CLOSED, "").because(why);
  }

  /** Suspense for money that may be lost or paid twice; {@code member} is empty if unknown. */
  public static Placement alarm(String member, String why) {
    return new Placement(Place.SUSPENSE, member, why, /* isAlarm= */ true);
  }

  /** Defers it to a value date, unless that is empty or the place holds no money. */
  public Placement from(Optional<LocalDate> date) {
    return new Placement(
        place, subject, remark, isAlarm, place.holdsMoney() ? date : Optional.empty());
  }

  public Placement atOnce() {
    return from(Optional.empty());
  }

  public boolean isForward() {
    return valueDate.isPresent();
  }

  /**
   * Whether members' money, an order or a manual pay-in accounts for the payment by now. A manual
   * pay-in has credited its member, whatever the bank's value date.
   */
  public boolean isAttributed() {
    return place.isAttributed() && (!isForward() || place == Place.TYPED);
  }
}
