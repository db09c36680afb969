package io.tallystick.nostro.match;

import io.tallystick.nostro.match.FitRule.Fit;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The payments that some statements of one day report, each by one line. */
final class Tally {
  private final List<DayPart> counted = new ArrayList<>();
  private final Map<DayPart, DayPart> held = new LinkedHashMap<>();
  private final Map<DayPart, DayPart> doubts = new LinkedHashMap<>();
  private final Set<Set<Statement>> overlapping = new HashSet<>();
  private final Set<StoredLine> possibleRepeats = new HashSet<>();
  private final Set<StoredLine> repeats = new HashSet<>();

  /** Statements that lie wholly inside a longer one, which stands for them in comparisons. */
  private final Set<DayPart> contained = new HashSet<>();

  private Tally(List<DayPart> parts, Coverage habit, List<Fit> ifContradicting) {
    List<DayPart> ordered = parts.stream().sorted(DayPart.ORDER).toList();
    if (isPlainSeries(ordered, habit)) {
      counted.addAll(parts);
    } else {
      parts.forEach(part -> add(part, ordered, habit, ifContradicting));
    }
  }

  /** Of one format. A statement that contradicts an earlier one in the list is held. */
  static Tally of(List<DayPart> parts, Coverage habit) {
    // Joining makes a page's lines new, which for a loose page only the habit can show.
    return new Tally(
        DayPart.joinPages(parts, page -> habit == Coverage.SEPARATE || !page.isLoose()),
        habit,
        List.of());
  }

  /** The lines of statements that people have named: all count, except certain repeats. */
  static List<StoredLine> ofNamed(List<DayPart> parts) {
    return new Tally(DayPart.joinPages(parts), Coverage.SEPARATE, List.of(Fit.AFTER)).most();
  }

  /**
   * Saves comparing each pair: every statement continues the last, and the balances or the declared
   * habit exclude a repeat.
   */
  private static boolean isPlainSeries(List<DayPart> parts, Coverage habit) {
    boolean isNumbered = habit == Coverage.SEPARATE;
    for (int at = 1; at < parts.size(); at++) {
      DayPart first = parts.get(at - 1);
      DayPart second = parts.get(at);
      if (first.endsDay()
          || second.beginsDay()
          || first.closing() != second.opening()
          || first.size() == 0
          || second.size() == 0) {
        return false;
      }
      isNumbered &=
          second.sequence().isAfter(first.sequence())
              && !first.sequence().followsPage()
              && !second.sequence().followsPage();
    }
    return parts.size() <= 1
        || ((habit == Coverage.SEPARATE || !haveEqualLines(parts, 1) || !haveEqualLines(parts, -1))
            && areDistinct(
                LongStream.concat(
                    LongStream.of(parts.get(0).opening()),
                    parts.stream()
                        .flatMapToLong(
                            part ->
                                IntStream.rangeClosed(1, part.size()).mapToLong(part::balance)))))
        || (isNumbered
            && areDistinct(lines(parts).mapToLong(StoredLine::bankReference))
            && areDistinct(
                lines(parts)
                    .mapToLong(line -> line.report().references().uetr())
                    .filter(one -> one != 0)));
  }

  /** An overlap of sorted statements that nets to zero repeats both a credit and a debit. */
  private static boolean haveEqualLines(List<DayPart> parts, int sign) {
    return !areDistinct(
        parts.stream()
            .flatMapToLong(part -> part.lines().stream().mapToLong(StoredLine::amount).distinct())
            .filter(amount -> Long.signum(amount) == sign));
  }

  private static boolean areDistinct(LongStream values) {
    long[] sorted = values.sorted().toArray();
    return IntStream.range(1, sorted.length).allMatch(at -> sorted[at - 1] != sorted[at]);
  }

  private static Stream<StoredLine> lines(List<DayPart> parts) {
    return parts.stream().flatMap(part -> part.lines().stream());
  }

  private void add(DayPart newer, List<DayPart> day, Coverage habit, List<Fit> ifContradicting) {
    Map<DayPart, List<Fit>> all = new LinkedHashMap<>();
    List<DayPart> mayReplace = new ArrayList<>();
    for (DayPart known : counted) {
      if (contained.contains(known) && known.sequence().number() != newer.sequence().number()) {
        continue;
      }
      FitRule rule = new FitRule(known, newer, day);
      List<Fit> fits = rule.fits(habit);
      if (rule.mayReplace(fits, habit)) {
        mayReplace.add(known);
        continue;
      }
      all.put(known, fits.isEmpty() ? ifContradicting : fits);
      if (all.get(known).isEmpty()) {
        // The first page that differs comes first, so that the open item names it.
        Set<StoredLine> differing =
            Set.copyOf(LinePairs.of(newer.lines(), known.lines()).surplus());
        newer
            .pages()
            .sorted(Comparator.comparing(page -> Collections.disjoint(differing, page.lines())))
            .forEach(page -> held.put(page, known));
        return;
      }
    }
    all.forEach((known, fits) -> subtract(known, newer, fits, habit));
    if (!mayReplace.isEmpty()) {
      possibleRepeats.addAll(newer.lines());
      doubts.putIfAbsent(newer, mayReplace.get(0));
    }
    counted.add(newer);
  }

  /** A shared line counts in the longer statement. */
  private void subtract(DayPart known, DayPart newer, List<Fit> fits, Coverage habit) {
    Function<Fit, Collection<StoredLine>> ofShorter =
        fit -> known.size() < newer.size() ? fit.pairs().keySet() : fit.pairs().values();
    Set<StoredLine> certain =
        new HashSet<>(ofShorter.apply(Collections.min(fits, Comparator.comparingInt(Fit::size))));
    if (known.size() > 0
        && known.size() < newer.size()
        && certain.size() == known.size()
        && fits.get(0).sharesReference()) {
      contained.add(known);
    }
    repeats.addAll(certain);
    possibleRepeats.addAll(certain);
    for (Fit fit : fits) {
      if (fit.size() > certain.size()
          || !LinePairs.of(List.copyOf(ofShorter.apply(fit)), List.copyOf(certain))
              .surplus()
              .isEmpty()) {
        possibleRepeats.addAll(ofShorter.apply(fit));
        doubts.putIfAbsent(newer, known);
      }
    }
    // Balances alone also suggest an overlap where a statement between the two is missing.
    if (!certain.isEmpty()
        && (habit == Coverage.CUMULATIVE
            || known.sequence().number() == newer.sequence().number()
            || fits.get(0).sharesReference())) {
      overlapping.add(
          Stream.concat(known.pages(), newer.pages())
              .map(DayPart::statement)
              .collect(Collectors.toSet()));
    }
  }

  List<DayPart> counted() {
    return counted.stream().flatMap(DayPart::pages).toList();
  }

  /** Each statement that does not count, with one that it contradicts. */
  Map<DayPart, DayPart> held() {
    return held;
  }

  /** Statements that fit another in several ways, or may replace it, with that other one. */
  Map<DayPart, DayPart> doubts() {
    return doubts;
  }

  boolean isCertain() {
    return held.isEmpty() && doubts.isEmpty();
  }

  /** The lines that are payments of their own however the statements fit. */
  List<StoredLine> least() {
    return lines(counted).filter(line -> !possibleRepeats.contains(line)).toList();
  }

  /** The lines that may be payments of their own. */
  List<StoredLine> most() {
    return lines(counted).filter(line -> !repeats.contains(line)).toList();
  }

  /** The statement itself, and those that certainly share lines with it. */
  Stream<Statement> overlapping(Statement statement) {
    return Stream.concat(
        Stream.of(statement),
        overlapping.stream().filter(pair -> pair.contains(statement)).flatMap(Set::stream));
  }
}
