package io.tallystick.campaign.network;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The longest time that a caller waited for one payment.
 *
 * @param atMs when that wait began, since the start of the judged period
 */
record Pause(String caller, long ms, long atMs) {
  private static final Comparator<Pause> BY_LENGTH = Comparator.comparingLong(Pause::ms);

  /**
   * Judges the calls that began before the end of a period. A wait counts from the period's start
   * at the earliest, and in full if it outlasts the period.
   */
  static Pause of(String caller, List<Call> calls, long fromNanos, long toNanos) {
    Pause longest = new Pause(caller, 0, 0);
    for (Call call : calls) {
      long beganNanos = Math.max(call.beganNanos(), fromNanos);
      long ms = TimeUnit.NANOSECONDS.toMillis(call.endedNanos() - beganNanos);
      if (call.beganNanos() < toNanos && ms > longest.ms) {
        longest = new Pause(caller, ms, TimeUnit.NANOSECONDS.toMillis(beganNanos - fromNanos));
      }
    }
    return longest;
  }

  static Pause longest(List<Pause> pauses) {
    return Collections.max(pauses, BY_LENGTH);
  }

  static Pause shortest(List<Pause> pauses) {
    return Collections.min(pauses, BY_LENGTH);
  }

  static String seconds(long ms) {
    return String.format(Locale.ROOT, "%.1f s", ms / 1e3);
  }
}
