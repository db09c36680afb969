package io.tallystick.nostro.match;

import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists the ways in which two statements of one day fit: one <em>after</em> the other, one
 * <em>inside</em> the other, or <em>across</em>, where the end of one begins the other. Balances
 * say which fits are possible. Numbers and references may show a repeat or a correction, but only
 * the bank's declared habit shows that a line which may be a repeat is new.
 */
final class FitRule {
  /** Bounds the search where a balance recurs all day. */
  private static final int STARTS_MAX = 32;

  private final DayPart known;
  private final DayPart newer;
  private final List<DayPart> day;
  private final Fit common;

  /**
   * @param pairs the shared lines: for each of the known statement's, the newer one's
   */
  record Fit(Map<StoredLine, StoredLine> pairs) {
    static final Fit AFTER = new Fit(Map.of());

    int size() {
      return pairs.size();
    }

    long sum() {
      return pairs.keySet().stream().mapToLong(StoredLine::amount).sum();
    }

    Fit where(BiPredicate<StoredLine, StoredLine> test) {
      Map<StoredLine, StoredLine> kept = new HashMap<>(pairs);
      kept.entrySet().removeIf(pair -> !test.test(pair.getKey(), pair.getValue()));
      return new Fit(kept);
    }

    boolean sharesReference() {
      return where(StoredLine::sharesUniqueReference).size() > 0;
    }

    boolean differsInReference() {
      return where(StoredLine::differsInReference).size() > 0;
    }
  }

  /**
   * @param day all statements that may lie between the two
   */
  FitRule(DayPart known, DayPart newer, List<DayPart> day) {
    this.known = known;
    this.newer = newer;
    this.day = day;
    this.common =
        arePagesOfOneStatement()
            ? Fit.AFTER
            : new Fit(LinePairs.of(known.lines(), newer.lines()).pairs());
  }

  /**
   * Empty if the statements contradict each other, as they do if a line must have changed its value
   * date.
   */
  List<Fit> fits(Coverage habit) {
    List<Fit> fits = fitsOfAnyValueDate(habit);
    if (!fits.contains(Fit.AFTER)) {
      fits =
          fits.stream()
              .filter(fit -> fit.where(StoredLine::differsInValueDate).size() == 0)
              .toList();
    }
    boolean isOpen =
        habit != Coverage.SEPARATE
            && !arePagesOfOneStatement()
            && !fits.isEmpty()
            && fits.stream().allMatch(this::mayShareMore);
    return isOpen ? Stream.concat(fits.stream(), Stream.of(common)).toList() : fits;
  }

  /**
   * Whether the newer statement may replace the known one, although it also fits after it. If other
   * statements continue the known one, only an equal closing balance allows that. A page's closing
   * balance confirms nothing, since a correction replaces the later pages too.
   */
  boolean mayReplace(List<Fit> fits, Coverage habit) {
    return habit != Coverage.SEPARATE
        && fits.contains(Fit.AFTER)
        && known.beginsLike(newer)
        && (known.closing() == known.opening()
            || known.closing() == newer.closing()
            || known.sequence().hasNextPage())
        && !arePagesOfOneStatement()
        && common.size() < known.size();
  }

  /** Without balances that link the two, any equal line may be shared. */
  private boolean mayShareMore(Fit fit) {
    return fit.size() < common.size()
        && ((fit.equals(Fit.AFTER) && !isConsecutive())
            || SortedLines.mayShareMore(known, newer, common, fit));
  }

  private boolean isConsecutive() {
    return mayFollow(known, newer) || mayFollow(newer, known);
  }

  private List<Fit> fitsOfAnyValueDate(Coverage habit) {
    if (arePagesOfOneStatement()) {
      return List.of(Fit.AFTER);
    }
    if (known.statement().isFormer() && newer.statement().isFormer()) {
      return List.of(common.where((one, other) -> one.payment().equals(other.payment())));
    }
    boolean isConsecutive = isConsecutive();
    List<Fit> overlaps = overlaps(isConsecutive);
    if (areVersions(isConsecutive)) {
      return ofVersions(overlaps, isConsecutive);
    }
    List<Fit> left =
        habit == Coverage.CUMULATIVE
                && !known.isLoose()
                && !newer.isLoose()
                && overlaps.contains(common)
            ? List.of(common)
            : byReferences(withAfter(overlaps, isConsecutive));
    if (!left.contains(Fit.AFTER)) {
      return dropsLines(known, newer) || dropsLines(newer, known) ? List.of() : left;
    }
    if (habit == Coverage.SEPARATE) {
      // The habit does not describe an unnumbered download beside numbered statements.
      boolean isOneSeries = (known.sequence().number() == 0) == (newer.sequence().number() == 0);
      return isOneSeries ? List.of(Fit.AFTER) : left;
    }
    return mayBeCorrection(habit) && left.stream().allMatch(Fit.AFTER::equals) ? List.of() : left;
  }

  private List<Fit> withAfter(List<Fit> overlaps, boolean isConsecutive) {
    boolean isApart = isConsecutive || (overlaps.isEmpty() && areUnrelated());
    return isApart ? Stream.concat(overlaps.stream(), Stream.of(Fit.AFTER)).toList() : overlaps;
  }

  /**
   * Whether two statements that begin alike should overlap: the bank is declared cumulative, or an
   * equal credit has one reference, even if other references recur.
   */
  private boolean mayBeCorrection(Coverage habit) {
    return known.beginsLike(newer)
        && Stream.of(known, newer).noneMatch(one -> one.sequence().isPage())
        && (habit == Coverage.CUMULATIVE
            || common
                    .where(
                        (one, other) ->
                            one.amount() > 0
                                && one.bankReference() != 0
                                && one.bankReference() == other.bankReference())
                    .size()
                > 0);
  }

  private boolean haveOneUniqueNumber() {
    return known.sequence().sharesNumber(newer.sequence())
        && known.statement().hasUniqueNumber()
        && newer.statement().hasUniqueNumber();
  }

  private boolean arePagesOfOneStatement() {
    return haveOneUniqueNumber()
        && known.sequence().isPage()
        && newer.sequence().isPage()
        && !known.sequence().sharesPage(newer.sequence());
  }

  /**
   * Two statements of one number that continue each other's balance show that the number is reused.
   */
  private boolean areVersions(boolean isConsecutive) {
    boolean haveSamePages =
        known.sequence().isPage()
            || newer.sequence().isPage()
            || known.sequence().sharesPage(newer.sequence());
    boolean isReused =
        isConsecutive
            && known.opening() != newer.opening()
            && !known.sequence().followsPage()
            && !newer.sequence().followsPage();
    return haveOneUniqueNumber() && haveSamePages && !isReused;
  }

  /** A statement may only grow, or arrive again in pages. */
  private List<Fit> ofVersions(List<Fit> overlaps, boolean isConsecutive) {
    boolean hasGrown = common.size() == known.size();
    boolean isExcerpt = newer.sequence().isExcerptOf(known.sequence());
    if (!overlaps.contains(common) || !(hasGrown || (isExcerpt && common.size() == newer.size()))) {
      return List.of();
    }
    return isConsecutive && common.differsInReference()
        ? List.of(common, Fit.AFTER)
        : List.of(common);
  }

  /** Whether a higher number repeats a statement without some of its lines. */
  private boolean dropsLines(DayPart first, DayPart second) {
    return second.sequence().isAfter(first.sequence())
        && !second.sequence().isPage()
        && second.statement().head().closed().equals(first.statement().head().closed())
        && common.size() == second.size()
        && second.size() < first.size()
        && second.opening() == first.opening();
  }

  /** Whether only a statement that has yet to arrive may link the two. */
  private boolean areUnrelated() {
    return known.opening() != newer.opening()
        && !known.isWholeDay()
        && !newer.isWholeDay()
        && common
                .where(
                    (one, other) -> one.differsInReference(other) || one.differsInValueDate(other))
                .size()
            == common.size();
  }

  /** Directly, or after lines of the day's other statements. */
  private boolean mayFollow(DayPart first, DayPart second) {
    if (first.endsDay() || second.beginsDay() || first.sequence().isAfter(second.sequence())) {
      return false;
    }
    List<DayPart> others = day.stream().filter(one -> one != first && one != second).toList();
    return second.continues(first.closing(), others);
  }

  private List<Fit> overlaps(boolean isConsecutive) {
    List<Fit> fits = new ArrayList<>();

    if (common.size() > 0) {
      starts(known, newer).forEach(start -> aligned(start, 0).ifPresent(fits::add));
      starts(newer, known).forEach(start -> aligned(0, start).ifPresent(fits::add));
    }
    // Last, since only an aligned fit shows which of two equal lines is shared.
    if (isInside(known, newer, isConsecutive) || isInside(newer, known, isConsecutive)) {
      fits.add(common);
    }
    Stream.of(identified(), common)
        .filter(
            shared ->
                isAcrossInAnyOrder(known, newer, shared)
                    || isAcrossInAnyOrder(newer, known, shared))
        .forEach(fits::add);
    return fits;
  }

  /**
   * Against balances that continue each other, equal amounts alone show no repeat. Nor does a
   * debit's UETR, which recurs when the bank debits an order twice.
   */
  private boolean isInside(DayPart inner, DayPart outer, boolean isConsecutive) {
    return SortedLines.mayContain(outer, inner, common)
        && (inner.opening() == outer.opening()
            || inner.closing() == outer.closing()
            || !isConsecutive
            || common.sum() == 0
            || common.sharesReference()
            || identified().where((one, other) -> one.amount() > 0).size() > 0);
  }

  /** With a sum of 0, the balances would meet without any common line. */
  private static boolean isAcrossInAnyOrder(DayPart first, DayPart second, Fit shared) {
    return !first.endsDay()
        && !second.beginsDay()
        && shared.sum() != 0
        && first.closing() - shared.sum() == second.opening();
  }

  /**
   * Where the second may begin within the first: at the first places, the last, or by its
   * reference.
   */
  private static IntStream starts(DayPart first, DayPart second) {
    int[] all =
        first
            .positionsOf(second.opening())
            .filter(at -> at == 0 || !second.beginsDay())
            .filter(at -> at + second.size() <= first.size() || !first.endsDay())
            .filter(at -> at + second.size() >= first.size() || !second.endsDay())
            .toArray();
    long reference = second.lines().get(0).bankReference();
    return Stream.of(
            IntStream.of(all),
            IntStream.of(all).skip(Math.max(0, all.length - STARTS_MAX)),
            IntStream.of(all).filter(at -> first.lines().get(at).bankReference() == reference))
        .flatMapToInt(some -> some.limit(STARTS_MAX))
        .distinct();
  }

  /** The fit in which both have the same lines from these positions until one of them ends. */
  private Optional<Fit> aligned(int ofKnown, int ofNewer) {
    Map<StoredLine, StoredLine> pairs = new HashMap<>();
    for (int at = 0; ofKnown + at < known.size() && ofNewer + at < newer.size(); at++) {
      StoredLine one = known.lines().get(ofKnown + at);
      StoredLine other = newer.lines().get(ofNewer + at);
      if (!LinePairs.areAlike(one, other)) {
        return Optional.empty();
      }
      pairs.put(one, other);
    }
    return Optional.of(new Fit(pairs));
  }

  /** The lines that a reference, a UETR or an order shows to be in both statements. */
  private Fit identified() {
    return common.where(
        (one, other) ->
            one.sharesUniqueReference(other)
                || one.report().references().sharesUetr(other.report().references()));
  }

  private List<Fit> byReferences(List<Fit> fits) {
    if (known.opening() == newer.opening() && restatesCredit()) {
      return List.of();
    }
    Fit identified = identified();
    boolean areStable = identified.sharesReference();
    List<Fit> left =
        fits.stream()
            .filter(fit -> fit.pairs().keySet().containsAll(identified.pairs().keySet()))
            .filter(fit -> !areStable || !fit.differsInReference())
            .toList();
    return mayReuseReference(fits, left, identified) ? fits : left;
  }

  /**
   * A bank's reuse of references may first show between these two, and then references exclude no
   * fit. Its signs are that pages, balances or numbers put one statement after the other.
   */
  private boolean mayReuseReference(List<Fit> fits, List<Fit> left, Fit identified) {
    boolean byPages = known.isContinuedBy(newer) || newer.isContinuedBy(known);
    boolean byBalances =
        fits.equals(List.of(Fit.AFTER))
            && known.opening() != newer.opening()
            && identified.sum() != 0
            && Stream.of(known, newer).noneMatch(one -> one.sequence().isPage());
    boolean movesOn = known.closing() == newer.opening() && known.closing() != newer.closing();
    boolean byRepeatThatMovesOn =
        known.sequence().sharesNumber(newer.sequence()) && movesOn && common.size() == newer.size();
    boolean byNumbersAndBalances =
        fits.contains(Fit.AFTER)
            && !left.isEmpty()
            && identified.sharesReference()
            && (known.leadsTo(newer) || newer.leadsTo(known));
    return byPages || byBalances || byRepeatThatMovesOn || byNumbersAndBalances;
  }

  /** Whether a credit's reference recurs with another amount or payer. */
  private boolean restatesCredit() {
    Set<Long> changed =
        known.lines().stream()
            .filter(
                line ->
                    line.amount() > 0
                        && line.hasUniqueReference()
                        && !common.pairs().containsKey(line))
            .map(StoredLine::bankReference)
            .collect(Collectors.toSet());
    return newer.lines().stream()
        .anyMatch(
            line ->
                line.amount() > 0
                    && line.hasUniqueReference()
                    && changed.contains(line.bankReference()));
  }
}
