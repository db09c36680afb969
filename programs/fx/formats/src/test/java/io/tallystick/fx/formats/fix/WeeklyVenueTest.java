package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.event.SessionEvent.Compared;
import io.tallystick.fx.trades.event.SessionEvent.Gap;
import io.tallystick.fx.trades.event.SessionEvent.NumbersSet;
import io.tallystick.fx.trades.event.SessionEvent.Stopped;
import io.tallystick.fx.trades.history.SessionStatus;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A venue that restarts its sequence numbers and its ExecIDs each week. */
@Tag("ci")
@Isolated
class WeeklyVenueTest extends DeskAtVenue {
  private static final String VENUE_WEEK =
      "StartDay=Sun StartTime=17:00:00 EndDay=Fri EndTime=17:00:00 TimeZone=America/New_York";
  private static final String DESK_WEEK =
      "start_day=Sun start_at=17:00 reset_day=Fri reset_at=17:00 zone=America/New_York";

  private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

  /** In the future, since the certificates are valid from today. */
  private static final LocalDate FIRST_SUNDAY =
      LocalDate.now(NEW_YORK).with(TemporalAdjusters.next(DayOfWeek.SUNDAY));

  private static final List<String> TRADE_DATES = List.of("20261026", "20261102", "20261109");
  private static final List<String> VALUE_DATES = List.of("20261112", "20261113", "20261116");
  private static final int FRIDAY = 5;

  private int week;
  private int fillsOfWeek;
  private int fills;

  private Instant time(int daysAfterSunday, String time) {
    return FIRST_SUNDAY
        .plusWeeks(week)
        .plusDays(daysAfterSunday)
        .atTime(LocalTime.parse(time))
        .atZone(NEW_YORK)
        .toInstant();
  }

  /** Those of different weeks differ only in their dates. */
  private void fill(int count) {
    for (int left = count; left > 0; left--) {
      fills++;
      venue.send(
          FixBank.dropCopy("150=F 17=E" + ++fillsOfWeek, 1, 1000, "B")
              .replace("75=20261110", "75=" + TRADE_DATES.get(week))
              .replace("64=20261112", "64=" + VALUE_DATES.get(week)));
    }
  }

  private void nextWeek() {
    week++;
    fillsOfWeek = 0;
  }

  private void untilVenueHasBegunWeek() {
    until(
        () -> !venue.session().getStore().getCreationTime().toInstant().isBefore(time(0, "17:00")));
  }

  @ParameterizedTest(name = "reset_on_logon: {0}")
  @ValueSource(strings = {"never", "first"})
  void everyFillOfThreeWeeksIsCapturedOnce(String flag) throws Exception {
    jumpTo(time(0, "12:00"));
    prepare(VENUE_WEEK, DESK_WEEK + " reset_on_logon=" + flag);
    startServer();
    for (; week < VALUE_DATES.size(); nextWeek()) {
      if (flag.equals("never") && week == 1) {
        stopServer();
        jumpTo(time(1, "08:00"));
        untilVenueHasBegunWeek();
        fill(10);
        startServer();
      } else {
        jumpTo(time(0, "17:00:01"));
      }
      until(venue.session()::isLoggedOn);
      fill(20);
      untilCaptured(fills);

      stopServer();
      jumpTo(time(FRIDAY, "16:59"));
      fill(5);
      startServer();
      untilCaptured(fills);
      fill(1);
      untilCaptured(fills);

      jumpTo(time(FRIDAY, "17:00:01"));
      until(() -> !venue.session().hasResponder());
      listen(gateway);
      jumpTo(time(FRIDAY + 1, "12:00"));
      listen(gateway);
    }
    assertThat(venue.logons().stream().filter(logon -> logon.contains("|141=Y|")))
        .hasSize(flag.equals("first") ? 3 : 0);
    assertThat(desk().refusedReports().open()).isEmpty();
    if (flag.equals("first")) {
      // The venue may have had a fill in the second before each logon.
      assertThat(status().gap()).isPresent();
      assertThat(alarms).isSubsetOf("fix_session_gap");
    } else {
      assertThat(status()).isEqualTo(SessionStatus.CLEAR);
      assertThat(alarms).isEmpty();
    }
  }

  @Test
  void anOutageInTheLastSecondsOfAWeekOpensATask() throws Exception {
    jumpTo(time(FRIDAY, "16:59:20"));
    prepare(VENUE_WEEK, DESK_WEEK);
    startServer();
    until(venue.session()::isLoggedOn);
    fill(1);
    untilCaptured(1);
    stopServer();
    Instant lost = now();
    fill(1);

    nextWeek();
    jumpTo(time(0, "17:00:01"));
    startServer();
    until(() -> status().gap().isPresent());
    assertThat(lost).isBetween(status().gap().get().from(), status().gap().get().to());
  }

  @ParameterizedTest(name = "{0} fills wait")
  @CsvSource({"3, THEIRS_TOO_LOW", "30, RESTARTED"})
  void anUnscheduledResetStopsTheSessionUntilItsNumbersAreSet(int waiting, Stopped.Cause cause)
      throws Exception {
    jumpTo(time(1, "09:00"));
    prepare(VENUE_WEEK, "");
    startServer();
    until(venue.session()::isLoggedOn);
    fill(10);
    untilCaptured(fills);
    stopServer();
    nextWeek();
    jumpTo(time(1, "09:00"));
    untilVenueHasBegunWeek();
    fill(waiting);

    startServer();
    until(() -> status().stop().isPresent());
    assertThat(status().stop().orElseThrow().cause()).isEqualTo(cause);
    stopServer();
    log.clear();
    startServer();
    until(
        () -> {
          jumpTo(now().plusSeconds(61));
          return alarms.contains("fix_session_stopped");
        });
    assertThat(log).doesNotContain("connecting");

    desk().sessionTasks().write(new NumbersSet("EBS", now(), 1, 0));
    untilCaptured(fills);
    until(() -> status().numbers().isEmpty());
    assertThat(status().stop()).isEmpty();
    assertThat(status().gap().orElseThrow().from()).isBefore(time(FRIDAY - 7, "17:00"));

    Instant again = now().plusMillis(1);
    desk().sessionTasks().write(new NumbersSet("EBS", again, 1, 0));
    until(() -> status().numbers().isEmpty());
    fill(1);
    untilCaptured(fills);
    assertThat(desk().refusedReports().open()).isEmpty();
  }

  @Test
  void theVenueStatesWhichNumberItExpects() throws Exception {
    jumpTo(time(1, "09:00"));
    prepare(VENUE_WEEK, DESK_WEEK);
    venue.session().setNextTargetMsgSeqNum(40);
    fill(2);
    startServer();
    until(() -> status().stop().isPresent());
    assertThat(status().stop().orElseThrow().reason()).endsWith("too low, and expects 40");

    desk().sessionTasks().write(new NumbersSet("EBS", now(), 0, 40));
    untilCaptured(fills);
    until(() -> status().equals(SessionStatus.CLEAR));
  }

  @ParameterizedTest(name = "reset_on_logon: {0}")
  @CsvSource({"never, 8", "first, 8", "every, 2"})
  void aResetAfterAnOutageOpensATask(String flag, int returnDay) throws Exception {
    jumpTo(time(1, "09:00"));
    prepare(VENUE_WEEK, DESK_WEEK + " reset_on_logon=" + flag);
    startServer();
    until(venue.session()::isLoggedOn);
    fill(1);
    untilCaptured(1);
    if (flag.equals("never")) {
      assertThat(status().gap()).isEmpty();
    } else {
      until(() -> status().gap().isPresent());
      Gap first = status().gap().orElseThrow();
      desk().sessionTasks().write(new Compared("EBS", first.from(), first.to()));
    }
    stopServer();
    Instant lost = now();
    fill(1);

    jumpTo(time(returnDay, "09:00"));
    startServer();
    until(() -> status().gap().isPresent());
    Gap gap = status().gap().orElseThrow();
    assertThat(lost).isBetween(gap.from(), gap.to());
    fill(1);
    untilCaptured(2);
    until(
        () -> {
          jumpTo(now().plusSeconds(20));
          return alarms.contains("fix_session_gap");
        });
  }

  @Test
  void aReusedIdThatCannotBeCapturedOpensATask() throws Exception {
    prepare("NonStopSession=Y", "");
    String report = FixBank.report("r1", 1, 20, "B");
    String fill = FixBank.dropCopy("150=F 17=E1", 1, 1000, "B");
    for (String one : List.of(report, fill)) {
      venue.send(one.replace("75=20261110", "75=20261103"));
      venue.send(one);
    }
    startServer();
    until(() -> desk().refusedReports().open().size() == 2);
    assertThat(desk().refusedReports().open())
        .extracting(one -> one.leg().execId())
        .containsExactly("r1", "E1");
    untilCaptured(2);
  }
}
