package io.tallystick.program.calendar;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Month;
import java.time.MonthDay;
import java.time.temporal.TemporalAdjusters;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * The settlement system of each currency, with its rule. Strata has the holidays of a country's
 * stock exchange or largest city; {@code corrected} converts them to the system's own.
 */
enum SettlementSystem {
  USD(
      "Fedwire",
      "A holiday on a Saturday is not moved: https://www.federalreserve.gov/aboutthefed/k8.htm",
      (date, strata) -> strata.test(date) && !isFridayBeforeAmericanHoliday(date)),
  EUR("T2", "https://www.ecb.europa.eu/press/pr/date/2000/html/pr001214_4.en.html"),
  GBP("CHAPS", "https://www.gov.uk/bank-holidays, England and Wales"),
  JPY("BOJ-NET", "National holidays, and 31 December to 3 January."),
  CHF("SIC", "https://api.six-group.com/api/epcd/clearingday/v1/calendar"),
  CAD(
      "Lynx",
      "Open on provincial holidays, closed on 30 September: https://paiements.ca/node/1071",
      (date, strata) ->
          isMoved(date, MonthDay.of(9, 30))
              || (strata.test(date)
                  && !isMonday(date, Month.FEBRUARY, 3)
                  && !isMonday(date, Month.AUGUST, 1))),
  AUD(
      "RITS",
      "Closed where New South Wales and Victoria both are:"
          + " https://www.rba.gov.au/payments-and-infrastructure/rits/business-hours.html",
      (date, strata) ->
          strata.test(date)
              && !isMonday(date, Month.AUGUST, 1)
              && !isMonday(date, Month.OCTOBER, 1)),
  NZD(
      "ESAS",
      "Open on provincial anniversary days: https://www.nzfbf.co.nz/holidays",
      (date, strata) -> strata.test(date) && !isAucklandAnniversary(date)),
  SEK("RIX", "https://finansleksikon.no/se/B/Bankfri_dag.html"),
  NOK(
      "NBO",
      "Open on 31 December: https://static.norges-bank.no/en/Liquidity-and-markets/"
          + "Norges-Banks-settlement-system/Settlement-days/",
      (date, strata) -> strata.test(date) && !isNewYearsEve(date)),
  DKK(
      "T2",
      "https://www.nationalbanken.dk/da/vores-arbejde/"
          + "stabile-priser-pengepolitik-og-dansk-oekonomi/banklukkedage",
      (date, strata) -> strata.test(date) && !isGreatPrayerDay(date, strata)),
  PLN(
      "SORBNET3",
      "Public holidays and 24 December; open on 31 December.",
      (date, strata) -> strata.test(date) && !isNewYearsEve(date)),
  CZK("CERTIS", "Public holidays."),
  HUF("VIBER", "Public holidays, and rest days by decree."),
  MXN("SPEI", "Days in the yearly list of the banking commission (CNBV)."),
  BRL("STR", "National holidays and Carnival."),
  ZAR(
      "SAMOS",
      "A holiday on a Sunday moves to Monday: Public Holidays Act 36 of 1994.",
      (date, strata) -> strata.test(date) || isMondayAfter(date, MonthDay.of(12, 26)));

  private static final Set<MonthDay> AMERICAN =
      Set.of(
          MonthDay.of(1, 1),
          MonthDay.of(6, 19),
          MonthDay.of(7, 4),
          MonthDay.of(11, 11),
          MonthDay.of(12, 25));

  private final String system;
  private final String source;
  private final BiPredicate<LocalDate, Predicate<LocalDate>> corrected;

  SettlementSystem(String system, String source) {
    this(system, source, (date, strata) -> strata.test(date));
  }

  SettlementSystem(
      String system, String source, BiPredicate<LocalDate, Predicate<LocalDate>> corrected) {
    this.system = system;
    this.source = source;
    this.corrected = corrected;
  }

  String system() {
    return system;
  }

  String source() {
    return source;
  }

  /** Whether the system is closed on a weekday. */
  boolean isClosed(LocalDate date, Predicate<LocalDate> strata) {
    return corrected.test(date, strata);
  }

  private static boolean isFridayBeforeAmericanHoliday(LocalDate date) {
    return date.getDayOfWeek() == DayOfWeek.FRIDAY
        && AMERICAN.contains(MonthDay.from(date.plusDays(1)));
  }

  private static boolean isNewYearsEve(LocalDate date) {
    return MonthDay.from(date).equals(MonthDay.of(12, 31));
  }

  private static boolean isMonday(LocalDate date, Month month, int ordinal) {
    return date.getMonth() == month
        && date.equals(date.with(TemporalAdjusters.dayOfWeekInMonth(ordinal, DayOfWeek.MONDAY)));
  }

  /** The Monday nearest to 29 January. */
  private static boolean isAucklandAnniversary(LocalDate date) {
    LocalDate day = LocalDate.of(date.getYear(), 1, 29);
    return date.getDayOfWeek() == DayOfWeek.MONDAY
        && !date.isBefore(day.minusDays(3))
        && !date.isAfter(day.plusDays(3));
  }

  /** The day itself, or the following Monday if it falls on a weekend. */
  private static boolean isMoved(LocalDate date, MonthDay holiday) {
    LocalDate day = holiday.atYear(date.getYear());
    return date.equals(
        HolidayCalendar.isWeekend(day) ? day.with(TemporalAdjusters.next(DayOfWeek.MONDAY)) : day);
  }

  private static boolean isMondayAfter(LocalDate date, MonthDay holiday) {
    return date.getDayOfWeek() == DayOfWeek.MONDAY
        && MonthDay.from(date.minusDays(1)).equals(holiday);
  }

  /** The fourth Friday after Good Friday: not a Danish holiday since 2024, but still in Strata. */
  private static boolean isGreatPrayerDay(LocalDate date, Predicate<LocalDate> strata) {
    return date.getDayOfWeek() == DayOfWeek.FRIDAY
        && strata.test(date.minusDays(28))
        && strata.test(date.minusDays(25));
  }
}
