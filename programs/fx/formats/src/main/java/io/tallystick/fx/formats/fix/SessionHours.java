package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.load.FixSession;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.TimeZone;
import java.util.stream.Collectors;
import quickfix.ConfigError;
import quickfix.DefaultSessionSchedule;
import quickfix.FieldConvertError;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSchedule;
import quickfix.SessionSettings;
import quickfix.SystemTime;

/** The periods of a session, computed by the schedule that QuickFIX/J itself follows. Pure. */
final class SessionHours {
  /** Covers a heartbeat interval, a reconnection, and the skew of the two ends' clocks. */
  static final Duration SLACK = Duration.ofMinutes(1);

  private final SessionSchedule schedule;

  SessionHours(FixSession config) {
    SessionSettings settings = new SessionSettings();
    SessionID id = new SessionID("FIX.4.4", "DESK", config.name());
    configure(settings, id, config);
    try {
      this.schedule = new DefaultSessionSchedule(settings, id);
    } catch (ConfigError | FieldConvertError e) {
      throw new IllegalArgumentException("the hours of " + config.label() + " are invalid", e);
    }
  }

  /** A period that ends when it starts lasts a whole day, or a whole week. */
  static void configure(SessionSettings settings, SessionID id, FixSession config) {
    if (config.schedule().isEmpty()) {
      settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
      return;
    }
    FixSession.Schedule hours = config.schedule().get();
    DateTimeFormatter time = DateTimeFormatter.ofPattern("HH:mm:ss");
    settings.setString(id, Session.SETTING_START_TIME, time.format(hours.start()));
    settings.setString(id, Session.SETTING_END_TIME, time.format(hours.end()));
    settings.setString(
        id, Session.SETTING_TIMEZONE, TimeZone.getTimeZone(hours.zone().normalized()).getID());
    String days = hours.startDays().stream().map(DayOfWeek::name).collect(Collectors.joining(","));
    if (hours.endDay().isPresent()) {
      settings.setString(id, Session.SETTING_START_DAY, days);
      settings.setString(id, Session.SETTING_END_DAY, hours.endDay().get().name());
    } else {
      settings.setString(id, Session.SETTING_WEEKDAYS, days);
    }
  }

  boolean isOpen(Instant time) {
    return isSamePeriod(time, time);
  }

  /** False if either time is outside the hours. */
  boolean isSamePeriod(Instant one, Instant other) {
    return schedule.isSameSession(
        SystemTime.getUtcCalendar(one.toEpochMilli()),
        SystemTime.getUtcCalendar(other.toEpochMilli()));
  }

  /**
   * Whether a period's first logon comes too late for fills of the time since the desk last had all
   * of the venue's messages. Those of earlier periods can no longer be requested.
   */
  boolean hasMissedFills(Instant heard, Instant logon) {
    for (Instant time = heard; time.isBefore(logon); time = time.plus(SLACK)) {
      if (isOpen(time)) {
        return !isSamePeriod(time, logon);
      }
    }
    return false;
  }
}
