package io.tallystick.gatling.feed;

import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.transfer.IdSequence;
import io.tallystick.gatling.transfer.Transfer;
import java.util.List;
import java.util.SplittableRandom;

/** Draws card authorisations: holds on a cardholder's account in favour of a merchant. */
public final class Authorisations {
  /** Session attribute with a user's authorisation, as a list of one. */
  public static final String KEY = "authorisation";

  /** The median purchase in minor units; half of all are within a factor of two of it. */
  private static final double AMOUNT_MEDIAN = 2_500;

  private static final double AMOUNT_LOG_DEVIATION = 1.0;
  private static final long AMOUNT_MAX = 1_000_000;

  private Authorisations() {}

  /**
   * @param holdSeconds after which an unresolved hold expires
   */
  public static Feed of(IdSequence ids, Accounts cardholders, Accounts merchants, int holdSeconds) {
    SplittableRandom random = new SplittableRandom();
    return new Feed(KEY, () -> next(ids, cardholders, merchants, holdSeconds, random));
  }

  private static List<Transfer> next(
      IdSequence ids,
      Accounts cardholders,
      Accounts merchants,
      int holdSeconds,
      SplittableRandom random) {
    double drawn = AMOUNT_MEDIAN * Math.exp(AMOUNT_LOG_DEVIATION * random.nextGaussian());
    long amount = Math.max(1, Math.min(AMOUNT_MAX, Math.round(drawn)));
    Transfer purchase =
        Transfer.of(
            ids.next(),
            cardholders.draw(random),
            merchants.draw(random),
            amount,
            cardholders.currency().number());
    return List.of(purchase.pending(holdSeconds));
  }
}
