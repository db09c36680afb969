package io.tallystick.fx.club.report;

import io.tallystick.fx.club.report.DayFigures.Funding;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Totals funding and settlement by minute of a day. Pure. */
final class DayTimeline {
  private static final double MINUTES_PER_HOUR = 60;
  private static final int MINUTES_PER_DAY = 1_440;
  private static final double PERCENT = 100;

  private static final class Minute {
    long paidInCents;
    long settled;
  }

  private final ZoneId zone;
  private final TreeMap<Integer, Minute> minutes = new TreeMap<>();

  private long paidBeforeCents;

  DayTimeline(ZoneId zone) {
    this.zone = zone;
  }

  /** Funding before the start of the day. */
  void paidBefore(long cents) {
    paidBeforeCents += cents;
  }

  void paidIn(Instant at, long cents) {
    minute(at).paidInCents += cents;
  }

  void settled(Instant at) {
    minute(at).settled++;
  }

  /** Extends the timeline to a time, even if nothing happened. */
  void reached(Instant at) {
    minute(at);
  }

  private Minute minute(Instant at) {
    var time = at.atZone(zone).toLocalTime();
    int number = time.getHour() * (int) MINUTES_PER_HOUR + time.getMinute();
    return minutes.computeIfAbsent(number, minute -> new Minute());
  }

  /**
   * Progress before and after each minute with activity.
   *
   * @param dueCents total dues, received or not
   * @param trades number of trades of the value date
   */
  List<Funding> points(long dueCents, long trades) {
    List<Funding> points = new ArrayList<>();
    long paidInCents = paidBeforeCents;
    long settled = 0;
    for (var entry : minutes.entrySet()) {
      points.add(point(entry.getKey(), paidInCents, dueCents, settled, trades));
      paidInCents += entry.getValue().paidInCents;
      settled += entry.getValue().settled;
      // Keeps the curve flat until the payment: funds arrive at once.
      points.add(point(entry.getKey() + 1, paidInCents, dueCents, settled, trades));
    }
    if (points.isEmpty()) {
      points.add(point(0, paidInCents, dueCents, 0, trades));
      points.add(point(MINUTES_PER_DAY, paidInCents, dueCents, 0, trades));
    }
    return points;
  }

  private static Funding point(int minute, long paidIn, long all, long settled, long trades) {
    return new Funding(
        minute / MINUTES_PER_HOUR,
        all == 0 ? PERCENT : paidIn * PERCENT / all,
        settled * PERCENT / trades);
  }
}
