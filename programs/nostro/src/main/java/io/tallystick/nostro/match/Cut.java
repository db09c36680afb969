package io.tallystick.nostro.match;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The old part of an account's books, which can be dropped from memory: the statements up to a day,
 * and the payments of those days that are finished.
 *
 * <p>Invariant: without that part the books have the same open items and totals, and decide alike
 * about every report that {@link DroppedPast#mayConcern} does not select.
 *
 * @param closing balance at the cut, in minor units
 * @param reachDay see {@link DroppedPast#reachDay}
 */
record Cut(
    LocalDate day,
    Set<Statement> statements,
    Set<BankPayment> payments,
    long closing,
    long reachDay) {
  /** The latest cut that leaves a period before both the time and the last statement. */
  static Optional<Cut> of(NostroBooks books, long nowNs, Duration kept) {
    long beforeNs = nowNs - kept.toNanos();
    if (books.allStatements().stream().allMatch(one -> one.recordedNs() >= beforeNs)) {
      return Optional.empty();
    }
    Search search = new Search(books, beforeNs, kept.toDays());
    return search.latestDay().map(search::cutAfter);
  }

  private static final class Search {
    private final NostroBooks books;
    private final BookingDays days;
    private final long beforeNs;
    private final long lastDay;
    private final long beforeDay;

    Search(NostroBooks books, long beforeNs, long keptDays) {
      this.books = books;
      this.days = books.days();
      this.beforeNs = beforeNs;
      this.lastDay =
          books.statements().stream()
              .filter(Statement::isComplete)
              .mapToLong(Search::day)
              .max()
              .orElse(0);
      this.beforeDay = lastDay - keptDays;
    }

    private static long day(Statement statement) {
      return statement.head().closed().toEpochDay();
    }

    Optional<Long> latestDay() {
      NavigableMap<Long, List<Statement>> closing =
          books.allStatements().stream()
              .collect(Collectors.groupingBy(Search::day, TreeMap::new, Collectors.toList()));
      Optional<Long> found = Optional.empty();
      long tiedDay = Long.MIN_VALUE;
      long recordedNs = 0;
      for (Map.Entry<Long, List<Statement>> day : closing.headMap(beforeDay, false).entrySet()) {
        Map.Entry<Long, List<Statement>> next = closing.higherEntry(day.getKey());
        boolean hasItem = days.faults().floorKey(LocalDate.ofEpochDay(next.getKey())) != null;
        if (hasItem || !day.getValue().stream().allMatch(this::isFinished)) {
          break;
        }
        for (Statement one : day.getValue()) {
          recordedNs = Math.max(recordedNs, one.recordedNs());
          tiedDay =
              one.payments()
                  .flatMap(payment -> payment.statements().stream())
                  .mapToLong(Search::day)
                  .reduce(tiedDay, Math::max);
        }
        if (tiedDay <= day.getKey()
            && isBalanced(day.getKey())
            && canBeFirst(next.getValue(), recordedNs)) {
          found = Optional.of(day.getKey());
        }
      }
      return found;
    }

    private boolean isFinished(Statement statement) {
      return statement.recordedNs() < beforeNs
          && lastDayOf(statement) < beforeDay
          && (statement.isReplaced() || !books.isInterrupted(statement));
    }

    private static long lastDayOf(Statement statement) {
      return statement.lines().stream()
          .mapToLong(line -> line.report().day())
          .reduce(day(statement), Math::max);
    }

    private boolean isBalanced(long day) {
      DayBalance balance = days.balances().get(LocalDate.ofEpochDay(day));
      return balance != null && balance.closing() == balance.explained();
    }

    /** Rules and reconciliations then never ask what came before these statements of one day. */
    private boolean canBeFirst(List<Statement> next, long droppedRecordedNs) {
      return next.stream().allMatch(one -> one.gapBookings().isEmpty() && day(one) < lastDay)
          && next.stream().anyMatch(one -> one.recordedNs() >= droppedRecordedNs);
    }

    Cut cutAfter(long day) {
      Set<Statement> statements =
          books.allStatements().stream().filter(one -> day(one) <= day).collect(Collectors.toSet());
      long toDay = statements.stream().mapToLong(Search::lastDayOf).max().orElseThrow();
      long firstKept =
          books.allStatements().stream()
              .mapToLong(Search::day)
              .filter(one -> one > day)
              .min()
              .orElseThrow();
      LocalDate date = LocalDate.ofEpochDay(day);
      return new Cut(
          date,
          statements,
          payments(statements, toDay),
          days.balances().get(date).closing(),
          Math.max(toDay + Report.LAG_DAYS_MAX, firstKept));
    }

    private Set<BankPayment> payments(Set<Statement> dropped, long toDay) {
      Findings findings = new Findings(books, "", key -> key);
      Set<BankPayment> old =
          books.payments().stream()
              .filter(one -> one.bookedNs() < beforeNs && isOver(one, toDay))
              .filter(one -> findings.kind(one).isEmpty())
              .collect(Collectors.toCollection(HashSet::new));
      for (Statement kept : books.allStatements()) {
        if (!dropped.contains(kept)) {
          kept.payments().forEach(old::remove);
          kept.gapBookings().forEach(old::remove);
        }
      }
      keepRelatives(old);
      return old;
    }

    /** An undated report may repeat a notice of any day. */
    private static boolean isOver(BankPayment payment, long toDay) {
      Predicate<Report> isLater =
          report -> report.day() == Report.UNDATED || report.days().anyMatch(day -> day > toDay);
      LocalDate last = LocalDate.ofEpochDay(toDay);
      return !payment.any(isLater)
          && !payment.placement().isForward()
          && payment.unsplit() == 0
          && payment.statedOn().map(day -> !day.isAfter(last)).orElse(!payment.place().isBooked());
    }

    /** A decision about a payment also moves its parts, its charges and what offsets it. */
    private void keepRelatives(Set<BankPayment> old) {
      Map<String, List<BankPayment>> families = new HashMap<>();
      Deque<BankPayment> kept = new ArrayDeque<>();
      for (BankPayment payment : books.payments()) {
        families(payment)
            .forEach(name -> families.computeIfAbsent(name, any -> new ArrayList<>()).add(payment));
        if (!old.contains(payment)) {
          kept.add(payment);
        }
      }
      while (!kept.isEmpty()) {
        families(kept.remove())
            .flatMap(name -> Optional.ofNullable(families.remove(name)).stream())
            .flatMap(List::stream)
            .filter(old::remove)
            .forEach(kept::add);
      }
    }

    private static Stream<String> families(BankPayment payment) {
      Stream<String> offset =
          payment.place() == Place.OFFSET
              ? Stream.of("offset " + payment.placement().subject())
              : Stream.empty();
      return Stream.concat(
          offset,
          Stream.concat(Stream.of(payment), payment.parts().stream()).map(BankPayment::entryKey));
    }
  }
}
