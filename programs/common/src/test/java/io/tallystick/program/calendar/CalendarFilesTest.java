package io.tallystick.program.calendar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.opengamma.strata.basics.ReferenceData;
import com.opengamma.strata.basics.currency.Currency;
import com.opengamma.strata.basics.date.HolidayCalendarId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The shipped calendars are those of OpenGamma Strata, corrected according to each settlement
 * system's own information. With {@code -Dcalendars.write=true} this test writes them.
 */
class CalendarFilesTest {
  private static final Path FOLDER = Path.of("src/main/resources/io/tallystick/program/calendar");
  private static final int FIRST_YEAR = 2026;
  private static final int LAST_YEAR = 2035;

  /** Collected from operators and banks; not part of the repository. */
  private static final Path COLLECTED = Path.of("../../../shared/data/calendars/closed.csv");

  private static final LocalDate COLLECTED_FROM = LocalDate.of(2026, 12, 24);
  private static final LocalDate COLLECTED_TO = LocalDate.of(2028, 12, 31);

  @ParameterizedTest
  @EnumSource(SettlementSystem.class)
  void fileHasTheDaysOfTheSettlementSystem(SettlementSystem system) throws IOException {
    String currency = system.name();
    HolidayCalendarId id = HolidayCalendarId.defaultByCurrency(Currency.of(currency));
    var strata = id.resolve(ReferenceData.standard());
    Set<LocalDate> holidays =
        LocalDate.of(FIRST_YEAR, 1, 1)
            .datesUntil(LocalDate.of(LAST_YEAR + 1, 1, 1))
            .filter(date -> !HolidayCalendar.isWeekend(date))
            .filter(date -> system.isClosed(date, strata::isHoliday))
            .collect(Collectors.toSet());
    String about =
        "Days on which %s does not settle in %s, beside Saturdays and Sundays.\n%s\n"
                .formatted(currency, system.system(), system.source())
            + "Computed from the calendar %s of OpenGamma Strata.".formatted(id.getName());
    String expected = CalendarFile.format(about, FIRST_YEAR, LAST_YEAR, holidays);
    Path file = FOLDER.resolve(currency + ".txt");
    if (Boolean.getBoolean("calendars.write")) {
      Files.writeString(file, expected);
    }
    assertThat(file).hasContent(expected);
    assertThat(CalendarFile.parse(currency, expected).holidays()).isEqualTo(holidays);
  }

  @Test
  void everyShippedCalendarHasItsSystem() {
    assertThat(ShippedCalendars.CURRENCIES)
        .containsExactlyElementsOf(
            List.of(SettlementSystem.values()).stream().map(Enum::name).toList());
  }

  @ParameterizedTest
  @EnumSource(SettlementSystem.class)
  void fileAgreesWithTheCollectedList(SettlementSystem system) throws IOException {
    assumeTrue(Files.exists(COLLECTED), "not compared: there is no " + COLLECTED);
    Set<LocalDate> collected =
        Files.readAllLines(COLLECTED).stream()
            .map(line -> line.split(","))
            .filter(cells -> cells[0].equals(system.name()))
            .map(cells -> LocalDate.parse(cells[1]))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(collected).isNotEmpty();
    assertThat(
            new TreeSet<>(ShippedCalendars.read().of(system.name()).holidays())
                .subSet(COLLECTED_FROM, true, COLLECTED_TO, true))
        .isEqualTo(collected);
  }
}
