package io.tallystick.nostro.load;

import io.tallystick.nostro.booking.ReportedEntry;
import io.tallystick.nostro.match.Listing;
import io.tallystick.nostro.message.TimeSpan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Works out the {@link Listing} of each entry of an intraday report. */
final class Listings {
  private record Line(long number, long key, TimeSpan time) {}

  private Listings() {}

  /**
   * The listings of the entries that have a reference of the bank, by their numbers.
   *
   * @param stated the report's period; if unknown, its booking times span it
   * @param isWhole whether these are the entries of all pages
   */
  static Map<Long, Listing> of(Stream<ReportedEntry> entries, TimeSpan stated, boolean isWhole) {
    List<Line> lines =
        entries
            .map(
                one -> new Line(one.number(), Listing.key(one.report()), one.entry().bookingTime()))
            .filter(line -> line.key() != 0)
            .toList();
    TimeSpan period = stated.isKnown() ? stated : span(lines);
    Map<Long, Listing> listings = new HashMap<>();
    int last = lines.size() - 1;
    for (int at = 0; at <= last; at++) {
      Line line = lines.get(at);
      listings.put(
          line.number(),
          new Listing(
              // A backdated entry belongs to the period that reports it.
              period.contains(line.time()) ? line.time() : stated,
              isWhole ? period : TimeSpan.UNKNOWN,
              at == 0 ? 0 : lines.get(0).key(),
              at == 0 ? 0 : lines.get(at - 1).key(),
              at == last ? 0 : lines.get(at + 1).key(),
              at == last ? 0 : lines.get(last).key()));
    }
    return listings;
  }

  private static TimeSpan span(List<Line> lines) {
    return lines.stream()
        .map(Line::time)
        .filter(TimeSpan::isKnown)
        .reduce(TimeSpan::join)
        .orElse(TimeSpan.UNKNOWN);
  }
}
