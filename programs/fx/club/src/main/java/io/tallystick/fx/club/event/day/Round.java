package io.tallystick.fx.club.event.day;

import io.tallystick.nostro.order.PayOut;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pay-outs after a close. If a short bank kept the value date open, a second round pays the
 * rest once it has closed. Either round has follow-ups, which pay what it had to withhold.
 *
 * @param number 1 for the round itself, then its follow-ups
 */
public record Round(LocalDate valueDate, boolean isSecond, int number) {
  private static final Pattern REFERENCE =
      Pattern.compile("(day|rest)[0-9]*-([0-9]{4}-[0-9]{2}-[0-9]{2})-(.+)");

  public Round(LocalDate valueDate, boolean isSecond) {
    this(valueDate, isSecond, 1);
  }

  /** The round that a pay-out's reference names, also for a follow-up; empty for a manual one. */
  public static Optional<Round> of(PayOut payOut) {
    Matcher parts = REFERENCE.matcher(payOut.reference());
    if (!parts.matches() || !parts.group(3).equals(payOut.member())) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Round(LocalDate.parse(parts.group(2)), parts.group(1).equals("rest")));
    } catch (DateTimeParseException noDate) {
      return Optional.empty();
    }
  }

  public Round next() {
    return new Round(valueDate, isSecond, number + 1);
  }

  /** Whether it follows an earlier close than another round does. */
  public boolean isBefore(Round other) {
    return valueDate.equals(other.valueDate)
        ? !isSecond && other.isSecond
        : valueDate.isBefore(other.valueDate);
  }

  public String reference(String bank) {
    return (isSecond ? "rest" : "day") + suffix() + '-' + valueDate + '-' + bank;
  }

  String key() {
    return valueDate + (isSecond ? "/rest" : "/due") + suffix();
  }

  private String suffix() {
    return number == 1 ? "" : Integer.toString(number);
  }
}
