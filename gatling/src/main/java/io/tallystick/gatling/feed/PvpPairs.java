package io.tallystick.gatling.feed;

import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.transfer.IdSequence;
import io.tallystick.gatling.transfer.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws payment-versus-payment trades: one bank pays the first currency, the other pays the second,
 * in two linked rows of which both settle or neither.
 */
public final class PvpPairs {
  private static final long AMOUNT_MIN = 10_000;
  private static final long AMOUNT_MAX = 100_000_000;

  /** Rate from the first currency to the second, drawn for each trade from around EUR/USD. */
  private static final double PRICE_MIN = 1.05;

  private static final double PRICE_MAX = 1.15;

  private PvpPairs() {}

  /**
   * @param first accounts of the banks in one currency
   * @param second the same banks' accounts in another
   * @param pairs trades in a request
   */
  public static Feed of(IdSequence ids, Accounts first, Accounts second, int pairs) {
    SplittableRandom random = new SplittableRandom();
    return new Feed(TransferRows.KEY, () -> next(ids, first, second, pairs, random));
  }

  private static List<Transfer> next(
      IdSequence ids, Accounts first, Accounts second, int pairs, SplittableRandom random) {
    List<Transfer> transfers = new ArrayList<>(2 * pairs);
    for (int i = 0; i < pairs; i++) {
      int buyer = random.nextInt(first.count());
      int seller = (buyer + 1 + random.nextInt(first.count() - 1)) % first.count();
      long amount = random.nextLong(AMOUNT_MIN, AMOUNT_MAX);
      long paid = Math.round(amount * random.nextDouble(PRICE_MIN, PRICE_MAX));
      transfers.add(leg(ids, first, seller, buyer, amount).linked());
      transfers.add(leg(ids, second, buyer, seller, paid));
    }
    return transfers;
  }

  private static Transfer leg(IdSequence ids, Accounts banks, int payer, int payee, long amount) {
    return Transfer.of(
        ids.next(), banks.number(payer), banks.number(payee), amount, banks.currency().number());
  }
}
