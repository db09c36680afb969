package io.tallystick.queue.settle.payment;

import io.tallystick.base.TallystickException;
import io.tallystick.queue.error.QueueError;
import java.time.Instant;

/**
 * A payment instruction, as given by the payer.
 *
 * @param payee the bank that is paid
 * @param amount minor units, 1 to {@link #AMOUNT_MAX}
 * @param currency three letters
 * @param priority the initial priority
 * @param times when it may settle
 */
public record Payment(
    PaymentName name, String payee, long amount, String currency, Priority priority, Times times) {
  /** Largest amount. The total of thousands of such payments stays within the solver's range. */
  public static final long AMOUNT_MAX = 1_000_000_000_000_000L;

  /**
   * When a payment may settle.
   *
   * @param notBefore {@link Instant#EPOCH} for any time
   * @param notAfter {@link Instant#MAX} for any time
   */
  public record Times(Instant notBefore, Instant notAfter) {
    /** Any time. */
    public static final Times ANY = new Times(Instant.EPOCH, Instant.MAX);

    public Times {
      if (!notBefore.isBefore(notAfter)) {
        throw refused("not_after " + notAfter + " is not later than not_before " + notBefore);
      }
    }
  }

  public Payment {
    PaymentName.requireBank(payee, "payee");
    if (payee.equals(name.payer())) {
      throw refused(payee + " cannot pay itself: name another payee");
    }
    if (amount < 1 || amount > AMOUNT_MAX) {
      throw refused("an amount has 1 to " + AMOUNT_MAX + " minor units, not " + amount);
    }
  }

  private static TallystickException refused(String message) {
    return QueueError.PAYMENT_REFUSED.error(message);
  }
}
