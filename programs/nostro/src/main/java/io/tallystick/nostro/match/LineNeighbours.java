package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the lines around two equal lines. On an account that is swept to zero, two payments of
 * neighbouring days can have one amount, value date and balance. Their statements overlap only if
 * they also agree before and after these lines, as far as both reach with all their pages.
 */
final class LineNeighbours {
  /** The most lines that are compared on each side. */
  private static final int REACH_MAX = 16;

  private final Map<Long, List<Statement>> byOpening;
  private final Map<Long, List<Statement>> byClosing;

  LineNeighbours(List<Statement> statements) {
    this.byOpening =
        statements.stream().collect(Collectors.groupingBy(one -> one.head().opening()));
    this.byClosing = statements.stream().collect(Collectors.groupingBy(Statement::closing));
  }

  /**
   * @param witness of the earlier day
   */
  boolean agree(StoredLine witness, StoredLine line) {
    if (!beginAlike(keys(before(witness)), keys(before(line)))) {
      return false;
    }
    Statement earlier = lastPage(witness.statement());
    Statement later = lastPage(line.statement());
    // An overlap that nets to zero ends a cycle, and unnumbered cycles may arrive in any order.
    boolean endsCycle = firstPage(line.statement()).head().opening() == earlier.closing();
    Stream<StoredLine> rest =
        endsCycle ? Stream.empty() : Stream.of(earlier).flatMap(this::restOfDay);
    List<Long> known = keys(Stream.concat(after(witness).limit(REACH_MAX), rest));
    List<Long> own = keys(after(line));
    // A statement that repeats a line and closes later also lists all that followed it.
    boolean mayEndEarly = later.sequence().hasNextPage() || !closed(later).isAfter(closed(earlier));
    return beginAlike(known, own) && (mayEndEarly || own.size() >= known.size());
  }

  private static boolean beginAlike(List<Long> one, List<Long> other) {
    int reach = Math.min(one.size(), other.size());
    return one.subList(0, reach).equals(other.subList(0, reach));
  }

  private static List<Long> keys(Stream<StoredLine> lines) {
    return lines.limit(REACH_MAX).map(StoredLine::amountAndValueDay).toList();
  }

  /** Nearest first. */
  private Stream<StoredLine> before(StoredLine line) {
    return pages(line.statement(), this::previousPage)
        .flatMap(
            page -> {
              int end = page == line.statement() ? line.position() : page.lines().size();
              return IntStream.rangeClosed(1, end).mapToObj(back -> page.lines().get(end - back));
            });
  }

  private Stream<StoredLine> after(StoredLine line) {
    return pages(line.statement(), this::nextPage)
        .flatMap(
            page -> {
              int start = page == line.statement() ? line.position() + 1 : 0;
              return page.lines().subList(start, page.lines().size()).stream();
            });
  }

  /** Only those within reach. */
  private static Stream<Statement> pages(
      Statement first, Function<Statement, Optional<Statement>> step) {
    return Stream.iterate(first, Objects::nonNull, page -> step.apply(page).orElse(null))
        .limit(REACH_MAX + 1);
  }

  private Statement firstPage(Statement page) {
    return pages(page, this::previousPage).reduce((one, previous) -> previous).orElseThrow();
  }

  private Statement lastPage(Statement page) {
    return pages(page, this::nextPage).reduce((one, next) -> next).orElseThrow();
  }

  private Optional<Statement> previousPage(Statement page) {
    if (!page.sequence().followsPage()) {
      return Optional.empty();
    }
    return byClosing.getOrDefault(page.head().opening(), List.of()).stream()
        .filter(one -> areConsecutive(one, page))
        .max(Statement.ORDER);
  }

  private Optional<Statement> nextPage(Statement page) {
    if (!page.sequence().hasNextPage()) {
      return Optional.empty();
    }
    return byOpening.getOrDefault(page.closing(), List.of()).stream()
        .filter(one -> areConsecutive(page, one))
        .min(Statement.ORDER);
  }

  private static boolean areConsecutive(Statement page, Statement next) {
    return page.sequence().isContinuedBy(next.sequence()) && !closed(page).isAfter(closed(next));
  }

  /** The lines of the statement that continues another on its closing day. */
  private Stream<StoredLine> restOfDay(Statement statement) {
    return byOpening.getOrDefault(statement.closing(), List.of()).stream()
        .filter(
            one ->
                one.format() == statement.format()
                    && Statement.ORDER.compare(one, statement) > 0
                    && !one.lines().isEmpty()
                    && closed(lastPage(one)).equals(closed(statement)))
        .min(Statement.ORDER)
        .stream()
        .flatMap(one -> one.lines().stream().limit(REACH_MAX));
  }

  private static LocalDate closed(Statement statement) {
    return statement.head().closed();
  }
}
