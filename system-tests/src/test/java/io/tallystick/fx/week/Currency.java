package io.tallystick.fx.week;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalTime;

/** The week's currencies. Amounts are minor units, and all times are UTC. */
enum Currency {
  EUR(2, "DEFF", 16),
  GBP(2, "GB2L", 17),
  USD(2, "US33", 22),
  JPY(0, "JPJT", 5);

  /** Foundation Day, a Thursday. */
  private static final LocalDate TOKYO_HOLIDAY = LocalDate.of(2027, 2, 11);

  /** Washington's Birthday, a Monday. */
  private static final LocalDate NEW_YORK_HOLIDAY = LocalDate.of(2027, 2, 15);

  final int scale;
  final String nostroBic;
  final String agentBic;
  final LocalTime cutOff;

  Currency(int scale, String location, int cutOffHour) {
    this.scale = scale;
    nostroBic = "NOST" + location;
    agentBic = "AGNT" + location;
    cutOff = LocalTime.of(cutOffHour, 0);
  }

  boolean isOpen(LocalDate day) {
    return day.getDayOfWeek().getValue() <= 5
        && !(this == JPY && day.equals(TOKYO_HOLIDAY))
        && !(this == USD && day.equals(NEW_YORK_HOLIDAY));
  }

  LocalDate dayAfter(LocalDate day) {
    LocalDate next = day.plusDays(1);
    return isOpen(next) ? next : dayAfter(next);
  }

  /** The next day on which both this currency and the dollar settle. */
  LocalDate valueDateAfter(LocalDate day) {
    LocalDate next = dayAfter(day);
    return USD.isOpen(next) ? next : valueDateAfter(next);
  }

  String account(String bank) {
    return "7700" + name() + bank;
  }

  /** Without a sign. */
  String decimal(long amount) {
    return BigDecimal.valueOf(Math.abs(amount), scale).toPlainString();
  }

  String swift(long amount) {
    return scale == 0 ? decimal(amount) + ',' : decimal(amount).replace('.', ',');
  }
}
