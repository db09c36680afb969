package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import java.util.Locale;

/**
 * A part of a bank's interest in the funds of a short currency, as {@code allotted A HKD 360}.
 *
 * @param amount minor units
 */
public record StakeChanged(Kind kind, String bank, String currency, long amount) implements Event {
  /** The names are stored, in lower case. */
  public enum Kind {
    /** Reserved for its pay-outs. */
    ALLOTTED,
    /** Paid in during the shortage and not used, as last counted. */
    OWN,
    /** Paid out of its own part, less refunds, at the same time. */
    WITHDRAWN
  }

  public static StakeChanged allotted(String bank, String currency, long amount) {
    return new StakeChanged(Kind.ALLOTTED, bank, currency, amount);
  }

  static StakeChanged parse(String[] words) {
    return new StakeChanged(
        Kind.valueOf(words[0].toUpperCase(Locale.ROOT)),
        words[1],
        words[2],
        Long.parseLong(words[3]));
  }

  @Override
  public int code() {
    return Code.DEFAULT_RECORD;
  }

  @Override
  public String note() {
    return kind.name().toLowerCase(Locale.ROOT) + ' ' + bank + ' ' + currency + ' ' + amount;
  }

  @Override
  public String text() {
    String money = amount + " minor units of " + currency;
    return switch (kind) {
      case ALLOTTED -> money + " are reserved for pay-outs to " + bank + '.';
      case OWN -> bank + " has " + money + " left of what it paid in during the shortage.";
      case WITHDRAWN ->
          bank + " has withdrawn " + money + " of what it paid in during the shortage.";
    };
  }
}
