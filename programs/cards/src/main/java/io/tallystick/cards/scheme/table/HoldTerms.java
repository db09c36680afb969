package io.tallystick.cards.scheme.table;

/**
 * The terms of a hold.
 *
 * @param seconds until it expires
 * @param tolerancePpm how far presentments may exceed the authorised amount and still match
 */
public record HoldTerms(int seconds, int tolerancePpm) {
  /** 90 days. It limits how far back a card's history is read. */
  public static final int SECONDS_MAX = 90 * 86_400;

  public static final int PPM_MAX = 1_000_000;

  private static final int DAY_SECONDS = 86_400;
  private static final HoldTerms ORDINARY = new HoldTerms(7 * DAY_SECONDS, 0);
  private static final HoldTerms TRAVEL = new HoldTerms(30 * DAY_SECONDS, 150_000);
  private static final HoldTerms WITH_TIP = new HoldTerms(7 * DAY_SECONDS, 200_000);

  /** For a merchant category without a row in the table {@code holds}. */
  static HoldTerms usual(int mcc) {
    return switch (mcc) {
      // Cruises, lodging, and hire of cars, trucks and motor homes.
      case 4411, 7011, 7512, 7513, 7519 -> TRAVEL;
      // Taxis, restaurants, bars and fast food.
      case 4121, 5812, 5813, 5814 -> WITH_TIP;
      // The codes of individual car hire firms and hotel chains.
      default -> mcc >= 3351 && mcc <= 3999 ? TRAVEL : ORDINARY;
    };
  }
}
