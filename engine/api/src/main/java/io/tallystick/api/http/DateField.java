package io.tallystick.api.http;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** The Date header of responses (RFC 9110, section 5.6.7), formatted once per second. */
final class DateField {
  private static final DateTimeFormatter IMF_FIXDATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final long MILLIS_PER_SECOND = 1_000;

  private volatile Written written = new Written(Long.MIN_VALUE, "");

  private record Written(long second, String text) {}

  String now() {
    long second = System.currentTimeMillis() / MILLIS_PER_SECOND;
    Written known = written;
    if (known.second != second) {
      known = new Written(second, IMF_FIXDATE.format(Instant.ofEpochSecond(second)));
      written = known;
    }
    return known.text;
  }
}
