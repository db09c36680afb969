package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.load.FixSession;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quickfix.DefaultSessionSchedule;
import quickfix.SystemTime;

/** QuickFIX/J resets a session whose store was created in another period of its schedule. */
class DailyResetTest {
  @ParameterizedTest
  @CsvSource({
    "America/New_York, 2026-11-09T22:00:01Z, 2026-11-10T21:59:59Z, false",
    "America/New_York, 2026-11-10T21:59:59Z, 2026-11-10T22:00:01Z, true",
    "America/New_York, 2026-07-10T20:59:59Z, 2026-07-10T21:00:01Z, true",
    "+08:00,           2026-11-10T08:59:59Z, 2026-11-10T09:00:01Z, true",
    "UTC,              2026-11-10T17:00:01Z, 2026-11-11T16:59:59Z, false",
    "UTC,              2026-11-10T16:59:59Z, 2026-11-10T17:00:01Z, true",
    "'',               2026-11-10T12:00:00Z, 2026-12-10T12:00:00Z, false"
  })
  void numbersRestartAtFivePmInTheSessionsZone(
      String zone, OffsetDateTime created, OffsetDateTime now, boolean restart) throws Exception {
    FixSession session =
        new FixSession(
            "A",
            "BANK",
            1,
            "",
            new FixSession.Dialect(FixSession.SideOf.BASE, 17, false),
            Optional.empty(),
            zone.isEmpty()
                ? Optional.empty()
                : Optional.of(new FixSession.DailyReset(LocalTime.of(17, 0), ZoneId.of(zone))));
    FixSettings own = new FixSettings("DESK", "127.0.0.1", List.of(), Path.of("fix"));
    DefaultSessionSchedule schedule =
        new DefaultSessionSchedule(
            BankPort.settings(session, own, Path.of("FIX44.xml")), BankPort.id(session, own));
    assertThat(
            schedule.isSameSession(
                SystemTime.getUtcCalendar(created.toInstant().toEpochMilli()),
                SystemTime.getUtcCalendar(now.toInstant().toEpochMilli())))
        .isEqualTo(!restart);
  }
}
