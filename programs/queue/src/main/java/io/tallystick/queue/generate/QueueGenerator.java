package io.tallystick.queue.generate;

import io.tallystick.queue.payments.PaymentQueue;
import java.util.Random;

/**
 * Generates queues like those of real-time gross settlement: a few banks have most of the links (a
 * scale-free network), and a few payments most of the value (a power law).
 */
public final class QueueGenerator {
  private static final long AMOUNT_MIN = 100_000;
  private static final long AMOUNT_MAX = 100_000_000_000L;

  /** Probability of drawing a bank uniformly instead of by its number of payments. */
  private static final double EVEN_SHARE = 0.2;

  private static final int PERCENT = 100;

  /**
   * Parameters of the generated queue.
   *
   * @param liquidityPercent each bank's balance, as a part of all that it has to pay
   * @param exponent of the power law: amounts above A are A^-exponent of all; the less, the more of
   *     the value is in few payments
   */
  public record Settings(
      int payments, int banks, int liquidityPercent, double exponent, long seed) {}

  private final Settings settings;
  private final Random random;

  /**
   * Payers and payees of all payments so far. Drawing from them favours banks with many payments.
   */
  private final int[] ends;

  private int drawn;

  private QueueGenerator(Settings settings) {
    this.settings = settings;
    this.random = new Random(settings.seed());
    this.ends = new int[2 * settings.payments()];
  }

  /** Generates a queue. Banks are named {@code B1} and so on, payments {@code P1}. */
  public static PaymentQueue make(Settings settings) {
    return new QueueGenerator(settings).make();
  }

  private PaymentQueue make() {
    long[] amounts = new long[settings.payments()];
    long[] owed = new long[settings.banks()];
    for (int payment = 0; payment < amounts.length; payment++) {
      int payer = draw();
      int payee = draw();
      while (payee == payer) {
        payee = random.nextInt(settings.banks());
      }
      ends[drawn++] = payer;
      ends[drawn++] = payee;
      amounts[payment] = amount();
      owed[payer] += amounts[payment];
    }
    PaymentQueue.Builder queue = new PaymentQueue.Builder();
    for (int bank = 0; bank < owed.length; bank++) {
      queue.balance(name(bank), owed[bank] / PERCENT * settings.liquidityPercent());
    }
    for (int payment = 0; payment < amounts.length; payment++) {
      queue.pay(
          "P" + (payment + 1),
          name(ends[2 * payment]),
          name(ends[2 * payment + 1]),
          amounts[payment]);
    }
    return queue.build();
  }

  private int draw() {
    return drawn == 0 || random.nextDouble() < EVEN_SHARE
        ? random.nextInt(settings.banks())
        : ends[random.nextInt(drawn)];
  }

  private long amount() {
    double drawnAmount =
        AMOUNT_MIN * StrictMath.pow(1 - random.nextDouble(), -1 / settings.exponent());
    return Math.min(AMOUNT_MAX, Math.round(drawnAmount));
  }

  private static String name(int bank) {
    return "B" + (bank + 1);
  }
}
