package io.tallystick.nostro.match;

import io.tallystick.nostro.match.DayDecision.Effect;
import io.tallystick.nostro.match.DayDecision.Step;
import io.tallystick.nostro.table.StatementHabits;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What changes if certain statements make up a day.
 *
 * @param toReverse lines whose payments none of those statements has
 */
public record DayDifference(
    LocalDate day, List<DayPart> named, List<StoredLine> toBook, List<StoredLine> toReverse) {
  /** Of two equal payments, the one that is still an open item is reversed. */
  public static DayDifference of(BookingDay day, List<DayPart> named) {
    Map<Boolean, List<StoredLine>> byOpen =
        day.booked().stream()
            .collect(
                Collectors.partitioningBy(line -> line.payment().orElseThrow().place().isOpen()));
    LinePairs placed = LinePairs.ofNamed(Tally.ofNamed(named), byOpen.get(false));
    LinePairs all =
        LinePairs.ofNamed(
            placed.surplus(),
            Stream.concat(placed.lacking().stream(), byOpen.get(true).stream()).toList());
    // Releases up to 0.7 did not store the entries that booking a line again would require.
    List<StoredLine> toBook =
        all.surplus().stream().filter(line -> !line.statement().isFormer()).toList();
    return new DayDifference(day.date(), named, toBook, all.lacking());
  }

  /** Leaves a day as it is booked. */
  public static DayDifference none(BookingDay day) {
    Set<Statement> booking =
        day.booked().stream().map(StoredLine::statement).collect(Collectors.toSet());
    return new DayDifference(
        day.date(),
        day.parts().stream().filter(part -> booking.contains(part.statement())).toList(),
        List.of(),
        List.of());
  }

  /**
   * @param removal the effect on the lines to reverse
   */
  public DayDecision decision(NostroBooks books, Effect removal) {
    List<Step> steps = new ArrayList<>();
    named.forEach(part -> steps.add(new Step(Effect.NAME, part.statement().number(), 0, 0)));
    addRanges(steps, removal, toReverse);
    addRanges(steps, Effect.BOOK, toBook);
    int seen =
        books.days().on(day).orElseThrow().parts().stream()
            .mapToInt(part -> part.statement().number())
            .max()
            .orElseThrow();
    return new DayDecision(day, seen, steps);
  }

  private static void addRanges(List<Step> steps, Effect effect, List<StoredLine> lines) {
    Map<Integer, BitSet> positions = new TreeMap<>();
    lines.forEach(
        line ->
            positions
                .computeIfAbsent(line.statement().number(), any -> new BitSet())
                .set(line.position()));
    positions.forEach(
        (statement, all) -> {
          for (int from = all.nextSetBit(0);
              from >= 0;
              from = all.nextSetBit(all.nextClearBit(from))) {
            steps.add(new Step(effect, statement, from, all.nextClearBit(from)));
          }
        });
  }

  /** Whether it books lines although two named statements of one format do not fit. */
  public boolean hasContradiction() {
    return !toBook.isEmpty()
        && named.stream().collect(Collectors.groupingBy(DayPart::format)).values().stream()
            .anyMatch(own -> !Tally.of(own, StatementHabits.Coverage.SEPARATE).held().isEmpty());
  }

  /** Whether it leaves out a page that continues a named statement, or leads to one. */
  public boolean lacksPage(BookingDay stored) {
    return DayPart.joinPages(named).stream()
        .anyMatch(
            run ->
                stored.parts().stream()
                    .filter(page -> !named.contains(page))
                    .anyMatch(
                        page ->
                            run.sequence().isContinuedBy(page.sequence())
                                || page.sequence().isContinuedBy(run.sequence())));
  }
}
