package io.tallystick.nostro.match;

import io.tallystick.nostro.match.BookingDay.Question;
import io.tallystick.nostro.message.ReportFormat;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * On the day on which one format ends and another begins, equal lines may be further payments. The
 * question ends by itself if the old format goes on.
 */
final class FormatChange {
  private FormatChange() {}

  static Optional<Question> question(BookingDay day, MissingStatements series) {
    Map<ReportFormat, List<DayPart>> formats =
        day.parts().stream()
            .filter(part -> part.size() > 0)
            .sorted(DayPart.ORDER)
            .collect(Collectors.groupingBy(DayPart::format, TreeMap::new, Collectors.toList()));
    LocalDate date = day.date();
    for (ReportFormat old : formats.keySet()) {
      boolean ends = series.lastDay(old).equals(date);
      boolean isEstablished = old == ReportFormat.UNKNOWN || series.firstDay(old).isBefore(date);
      for (ReportFormat next : formats.keySet()) {
        boolean begins = next != ReportFormat.UNKNOWN && series.firstDay(next).equals(date);
        if (!day.isDecided()
            && ends
            && begins
            && (isEstablished || continuesNumbers(formats.get(old), formats.get(next)))
            && mayFollow(formats.get(old), formats.get(next))) {
          String what =
              "the format changes on this day: %s may repeat or follow the statements in %s"
                  .formatted(formats.get(next).get(0).statement().describe(), old.statement());
          return Optional.of(new Question(what, Optional.empty()));
        }
      }
    }
    return Optional.empty();
  }

  /** On an account's first day, nothing else tells a new format from a second one. */
  private static boolean continuesNumbers(List<DayPart> old, List<DayPart> next) {
    long last = old.get(old.size() - 1).sequence().number();
    return last != 0 && next.get(0).sequence().number() == last + 1;
  }

  private static boolean mayFollow(List<DayPart> old, List<DayPart> next) {
    DayPart first = next.get(0);
    return old.stream().anyMatch(part -> part.closing() == first.opening())
        && old.stream().noneMatch(part -> isSameReport(part, first));
  }

  private static boolean isSameReport(DayPart old, DayPart part) {
    FitRule.Fit common = new FitRule.Fit(LinePairs.of(old.lines(), part.lines()).pairs());
    return common.sharesReference()
        || (common.size() == old.size()
            && old.statement().head().name().equals(part.statement().head().name()));
  }
}
