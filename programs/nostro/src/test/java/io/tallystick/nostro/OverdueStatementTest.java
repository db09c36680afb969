package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.reconcile.OverdueStatement;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.StatementHabits;
import io.tallystick.program.calendar.ShippedCalendars;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements are due at 08:00 in Berlin. The account begins on Monday, 4 January 2027. */
final class OverdueStatementTest {
  private static final BankTables TABLES =
      new BankTables(List.of(), List.of(), List.of()).withCalendars(ShippedCalendars.read());

  private static Nostro nostro(String currency) {
    return new Nostro(
            "N1",
            currency,
            Nostro.Use.FX,
            "DEUTDEFF",
            "123",
            "TALYDEFF",
            "",
            ZoneId.of("Europe/Berlin"),
            LocalDate.of(2027, 1, 4),
            0)
        .withHabits(
            new StatementHabits(
                StatementHabits.Coverage.UNKNOWN, false, false, Optional.of(LocalTime.of(8, 0))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # currency | day        | business day
          EUR        | 2027-03-26 | false
          USD        | 2027-03-25 | true
          THB        | 2027-03-26 | true
          THB        | 2027-03-27 | false
          EUR        | 2300-01-01 | true
          EUR        | 2300-01-06 | false
          """)
  void businessDaysFollowTheCalendarOrElseTheWeek(String currency, LocalDate day, boolean isOpen) {
    assertThat(TABLES.isBusinessDay(nostro(currency), day)).isEqualTo(isOpen);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case       | latest     | now                  | overdue
          on time      |            | 2027-01-05T07:00:00Z |
          first day    |            | 2027-01-05T07:00:01Z | 2027-01-04
          before from  | 2026-12-01 | 2027-01-05T07:00:01Z | 2027-01-04
          arrived      | 2027-01-04 | 2027-01-05T07:00:01Z |
          weekend      | 2027-01-07 | 2027-01-10T12:00:00Z |
          Monday       | 2027-01-07 | 2027-01-11T07:00:01Z | 2027-01-08
          several days | 2027-01-08 | 2027-02-01T12:00:00Z | 2027-01-11
          Easter       | 2027-03-24 | 2027-03-29T12:00:00Z |
          summer time  | 2027-03-24 | 2027-03-30T06:00:01Z | 2027-03-25
          after Easter | 2027-03-25 | 2027-03-30T12:00:00Z |
          """)
  void theFirstMissingBusinessDayIsOverdue(
      String name, LocalDate latest, Instant now, LocalDate overdue) {
    assertThat(
            OverdueStatement.find(
                    new BankIds("fx"), TABLES, nostro("EUR"), Optional.ofNullable(latest), now)
                .map(finding -> finding.item().day()))
        .as(name)
        .isEqualTo(Optional.ofNullable(overdue));
  }
}
