package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionHoursTest {
  private static final Map<String, String> SCHEDULES =
      Map.of(
          "always", "",
          "daily", "reset_at=17:00 zone=UTC",
          "weekdays", "start_day=Sun-Thu start_at=18:00 reset_at=17:00 zone=UTC",
          "whole week", "reset_day=Sat reset_at=17:00 zone=UTC",
          "weekly", "start_day=Sun start_at=17:00 reset_day=Fri reset_at=17:00 zone=UTC");

  @TempDir Path folder;

  private SessionHours hours(String cells) throws IOException {
    return new SessionHours(StockVenue.row(folder, 1, "a".repeat(64), cells));
  }

  /** 8 November 2026 is a Sunday. */
  private static Instant at(String dayAndTime) {
    return Instant.parse("2026-11-" + dayAndTime + 'Z');
  }

  /** QuickFIX/J resets a session whose store was created in another period of its schedule. */
  @ParameterizedTest
  @CsvSource({
    "America/New_York, 2026-11-09T22:00:01Z, 2026-11-10T21:59:59Z, false",
    "America/New_York, 2026-11-10T21:59:59Z, 2026-11-10T22:00:01Z, true",
    "America/New_York, 2026-07-10T20:59:59Z, 2026-07-10T21:00:01Z, true",
    "America/New_York, 2026-10-31T21:00:01Z, 2026-11-01T21:59:59Z, false",
    "+08:00,           2026-11-10T08:59:59Z, 2026-11-10T09:00:01Z, true",
    "UTC,              2026-11-10T17:00:01Z, 2026-11-11T16:59:59Z, false",
    "UTC,              2026-11-10T16:59:59Z, 2026-11-10T17:00:01Z, true",
    "'',               2026-11-10T12:00:00Z, 2026-12-10T12:00:00Z, false"
  })
  void numbersRestartAtFivePmInTheSessionsZone(
      String zone, Instant created, Instant now, boolean restart) throws IOException {
    SessionHours hours = hours(zone.isEmpty() ? "" : "reset_at=17:00 zone=" + zone);
    assertThat(hours.isSamePeriod(created, now)).isEqualTo(!restart);
  }

  @ParameterizedTest
  @CsvSource({
    "weekly,     08T16:59:59, false",
    "weekly,     08T17:00:00, true",
    "weekly,     13T16:59:59, true",
    "weekly,     14T12:00:00, false",
    "whole week, 14T16:59:59, true",
    "whole week, 14T17:00:01, true",
    "weekdays,   10T17:30:00, false",
    "weekdays,   13T16:00:00, true",
    "weekdays,   13T19:00:00, false",
    "always,     14T12:00:00, true"
  })
  void aSessionIsOpenDuringItsHours(String schedule, String time, boolean isOpen)
      throws IOException {
    assertThat(hours(SCHEDULES.get(schedule)).isOpen(at(time))).isEqualTo(isOpen);
  }

  @ParameterizedTest
  @CsvSource({
    // schedule, last heard, first logon, missed
    "weekly,     13T17:01:00, 15T17:00:05, false",
    "weekly,     13T17:01:00, 17T09:00:00, false",
    "weekly,     13T16:59:30, 15T17:00:05, true",
    "weekly,     06T17:01:00, 15T17:00:05, true",
    "whole week, 14T17:01:00, 14T17:00:05, false",
    "whole week, 14T16:59:30, 14T17:00:05, true",
    "daily,      10T17:01:00, 11T09:00:00, false",
    "daily,      10T17:01:00, 12T09:00:00, true"
  })
  void aResetLosesFillsOnlyAfterAnOutage(
      String schedule, String heard, String logon, boolean isMissed) throws IOException {
    assertThat(hours(SCHEDULES.get(schedule)).hasMissedFills(at(heard), at(logon)))
        .isEqualTo(isMissed);
  }
}
