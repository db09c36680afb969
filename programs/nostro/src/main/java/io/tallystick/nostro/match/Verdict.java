package io.tallystick.nostro.match;

import java.util.Optional;

/**
 * The result of comparing a report with the booked payments.
 *
 * @param payment the payment that it reports again; empty if it is new or doubtful
 */
public record Verdict(Kind kind, Optional<BankPayment> payment) {
  public static final Verdict NEW = new Verdict(Kind.NEW, Optional.empty());
  static final Verdict DOUBTFUL = new Verdict(Kind.DOUBTFUL, Optional.empty());

  public enum Kind {
    NEW,
    REPEAT,
    /** It repeats a held payment, and shows that this is a payment of its own. */
    RELEASE,
    /** It may repeat a booked payment. */
    DOUBTFUL
  }

  static Verdict releases(BankPayment held) {
    return new Verdict(Kind.RELEASE, Optional.of(held));
  }

  public static Verdict repeats(BankPayment payment) {
    return new Verdict(Kind.REPEAT, Optional.of(payment));
  }
}
