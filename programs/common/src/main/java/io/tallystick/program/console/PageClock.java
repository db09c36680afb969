package io.tallystick.program.console;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;

/** Words times in the program's zone, by the program's clock: that one decides what is late. */
public record PageClock(Instant now, ZoneId zone) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm z", Locale.ENGLISH);
  private static final DateTimeFormatter SECONDS =
      DateTimeFormatter.ofPattern("HH:mm:ss z", Locale.ENGLISH);
  private static final Pattern UTC_TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");

  public LocalDate today() {
    return LocalDate.ofInstant(now, zone);
  }

  /** Such as {@code 14:00 CET} today, and {@code 2026-12-28 14:00 CET} on another day. */
  public String text(Instant time) {
    return text(time, TIME);
  }

  private String text(Instant time, DateTimeFormatter format) {
    ZonedDateTime local = time.atZone(zone);
    String day = local.toLocalDate().equals(today()) ? "" : local.toLocalDate() + " ";
    return day + format.format(local);
  }

  /** A stored text with its UTC times in the pages' zone and format. */
  public String localised(String stored) {
    return UTC_TIME
        .matcher(stored)
        .replaceAll(
            found -> {
              try {
                return text(Instant.parse(found.group()));
              } catch (DateTimeParseException notATime) {
                return found.group();
              }
            });
  }

  /** The time of an event, to the second. */
  public Cell at(Instant time) {
    return Cell.time(text(time, SECONDS), time);
  }

  /** A deadline, over the time that is left. */
  public Cell deadline(Instant time) {
    return Cell.time(text(time), time)
        .over(left(time))
        .in(now.isAfter(time) ? Tone.BAD : Tone.PLAIN);
  }

  /** Such as {@code 14:00 CET, 25 min late}. */
  public String due(Instant deadline) {
    return text(deadline) + ", " + left(deadline);
  }

  /** Such as {@code 2 h 10 min left} or {@code 25 min late}. */
  public String left(Instant deadline) {
    return span(Duration.between(now, deadline).abs())
        + (now.isAfter(deadline) ? " late" : " left");
  }

  private static String span(Duration span) {
    if (span.toDays() > 0) {
      return span.toDays()
          + " d"
          + (span.toHoursPart() == 0 ? "" : " " + span.toHoursPart() + " h");
    }
    if (span.toHours() > 0) {
      return span.toHours() + " h " + span.toMinutesPart() + " min";
    }
    return span.toMinutes() > 0 ? span.toMinutes() + " min" : "under 1 min";
  }

  /** A time without an offset, which charts label as it is, whatever the reader's zone. */
  String local(Instant time) {
    return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(
        time.truncatedTo(ChronoUnit.SECONDS).atZone(zone));
  }

  /** Such as {@code 2026-12-28 14:05 CET, Europe/Zurich}. */
  String caption() {
    return today() + " " + TIME.format(now.atZone(zone)) + ", " + zone.getId();
  }
}
