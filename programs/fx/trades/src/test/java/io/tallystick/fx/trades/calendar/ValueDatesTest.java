package io.tallystick.fx.trades.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.calendar.StatedDay;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueDatesTest {
  private static final ValueDates DATES = new ValueDates(ShippedCalendars.read());
  private static final Calendars CALENDARS = ShippedCalendars.read();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # pair   | trade date | tenor | value date | because
          EUR/USD  | 2026-11-10 | SP    | 2026-11-12 | a dollar holiday between does not count
          USD/MXN  | 2026-11-10 | SP    | 2026-11-13 | for the peso it does
          USD/CAD  | 2026-11-10 | SP    | 2026-11-12 | one day, and a holiday of both
          EUR/JPY  | 2026-11-09 | SP    | 2026-11-12 | spot is good in New York
          EUR/USD  | 2027-04-28 | SP    | 2027-04-30 | two days
          EUR/USD  | 2027-04-28 | 1M    | 2027-05-28 | last good day to last good day
          EUR/USD  | 2026-11-07 | SP    | 2026-11-12 | a Saturday's trades are Monday's
          USD/CAD  | 2026-11-12 | SP    | 2026-11-13 | one day
          CAD/JPY  | 2026-11-12 | SP    | 2026-11-16 | the later of one day and two
          EUR/USD  | 2026-12-22 | SP    | 2026-12-24 | two days
          GBP/USD  | 2026-12-23 | SP    | 2026-12-29 | Christmas and Boxing Day's Monday
          EUR/USD  | 2026-11-10 | TOD   | 2026-11-10 | the trade date
          EUR/USD  | 2026-11-10 | TOM   | 2026-11-12 | the eleventh is no day in New York
          EUR/USD  | 2026-11-10 | SN    | 2026-11-13 | the day after spot
          EUR/USD  | 2026-11-10 | 2W    | 2026-11-27 | a fortnight after spot is Thanksgiving
          EUR/USD  | 2026-11-10 | 1Y    | 2027-11-12 | twelve months
          EUR/USD  | 2026-08-27 | 1M    | 2026-09-30 | from the last day of August
          EUR/USD  | 2027-01-27 | 1M    | 2027-02-26 | February has no 29th, the 28th is a Sunday
          """)
  void valueDate(String pair, LocalDate tradeDate, String tenor, LocalDate expected, String why) {
    assertThat(DATES.of(CurrencyPair.parse(pair), tradeDate, Tenor.parse(tenor)))
        .as(why)
        .isEqualTo(expected);
  }

  /** Loaded days override the calendar, even for a currency or year without one. */
  @ParameterizedTest
  @CsvSource({
    "EUR, 2026-12-24, no, false",
    "EUR, 2026-12-25, yes, true",
    "HUF, 2026-12-12, yes, true",
    "EUR, 2040-01-03, no, false",
    "SGD, 2027-02-08, no, false",
    "SGD, 2027-02-08, yes, true",
  })
  void statedDayCounts(String currency, LocalDate date, String open, boolean isGood) {
    Calendars stated = CALENDARS.with(List.of(new StatedDay(currency, date, open.equals("yes"))));
    // The rouble has no calendar that could add holidays.
    CurrencyPair pair = new CurrencyPair(currency, "RUB");
    assertThat(new ValueDates(stated).isGood(pair, date)).isEqualTo(isGood);
    assertThat(new ValueDates(stated).isGood(pair, date.plusDays(14)))
        .isEqualTo(DATES.isGood(pair, date.plusDays(14)));
  }

  @Test
  void currencyOrYearWithoutCalendarIsRefused() {
    for (String[] refused : new String[][] {{"USD/TRY", "2026-11-10"}, {"EUR/USD", "2036-02-01"}}) {
      assertThatThrownBy(
              () -> DATES.spot(CurrencyPair.parse(refused[0]), LocalDate.parse(refused[1])))
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo("calendar_missing"));
    }
  }

  @Property(tries = 2_000, seed = "1")
  void spotIsThatOfTheListOfGoodDays(
      @ForAll @IntRange(max = 3_500) int day,
      @ForAll @IntRange(max = 16) int base,
      @ForAll @IntRange(max = 16) int quote) {
    if (base == quote) {
      return;
    }
    List<String> all = ShippedCalendars.CURRENCIES;
    CurrencyPair pair = new CurrencyPair(all.get(base), all.get(quote));
    LocalDate tradeDate = TradeDates.weekday(LocalDate.of(2026, 1, 1).plusDays(day));
    assertThat(DATES.spot(pair, tradeDate)).isEqualTo(naiveSpot(pair, tradeDate));
  }

  @Property(tries = 2_000, seed = "1")
  void monthsKeepToTheirMonthAndToGoodDays(
      @ForAll @IntRange(max = 3_000) int day, @ForAll @IntRange(min = 1, max = 15) int months) {
    CurrencyPair pair = CurrencyPair.parse("GBP/JPY");
    LocalDate tradeDate = LocalDate.of(2026, 1, 1).plusDays(day);
    LocalDate spot = DATES.spot(pair, tradeDate);
    LocalDate date = DATES.of(pair, tradeDate, Tenor.parse(months + "M"));
    assertThat(YearMonth.from(date)).isEqualTo(YearMonth.from(spot).plusMonths(months));
    assertThat(DATES.isGood(pair, date)).isTrue();
    assertThat(CALENDARS.of("USD").isGood(date)).isTrue();
  }

  /** The same rule, computed with streams of days. */
  private static LocalDate naiveSpot(CurrencyPair pair, LocalDate tradeDate) {
    LocalDate latest =
        Stream.of(pair.base(), pair.quote())
            .filter(currency -> !currency.equals("USD"))
            .map(
                currency ->
                    days(tradeDate.plusDays(1))
                        .filter(day -> good(currency, day))
                        .filter(day -> !currency.equals("MXN") || good("USD", day))
                        .skip(currency.equals("CAD") ? 0 : 1)
                        .findFirst()
                        .orElseThrow())
            .map(
                day ->
                    days(day)
                        .filter(later -> good("USD", later))
                        .filter(later -> good(pair.base(), later) || !pair.has("USD"))
                        .filter(later -> good(pair.quote(), later) || !pair.has("USD"))
                        .findFirst()
                        .orElseThrow())
            .max(LocalDate::compareTo)
            .orElseThrow();
    return days(latest)
        .filter(day -> good("USD", day) && good(pair.base(), day) && good(pair.quote(), day))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<LocalDate> days(LocalDate from) {
    return Stream.iterate(from, day -> day.plusDays(1));
  }

  private static boolean good(String currency, LocalDate day) {
    return CALENDARS.of(currency).isGood(day);
  }
}
