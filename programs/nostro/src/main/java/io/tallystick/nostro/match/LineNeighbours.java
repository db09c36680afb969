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

  private final List<Statement> statements;
  private final Map<Long, List<Statement>> byOpening;
  private final Map<Long, List<Statement>> byClosing;

  LineNeighbours(List<Statement> statements) {
    this.statements = statements;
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
    Stream<StoredLine> restOfDay = nextOfDay(earlier).stream().flatMap(one -> one.lines().stream());
    List<Long> known = keys(Stream.concat(after(witness).limit(REACH_MAX), restOfDay));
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
    return lines
        .limit(REACH_MAX)
        .map(line -> Hashes.of(line.amount(), line.report().valueDay()))
        .toList();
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

  private static Stream<Statement> pages(
      Statement first, Function<Statement, Optional<Statement>> step) {
    return Stream.iterate(first, Objects::nonNull, page -> step.apply(page).orElse(null));
  }

  private Statement lastPage(Statement page) {
    return pages(page, this::nextPage).reduce((one, next) -> next).orElseThrow();
  }

  private Optional<Statement> previousPage(Statement page) {
    return byClosing.getOrDefault(page.head().opening(), List.of()).stream()
        .filter(one -> areConsecutive(one, page))
        .max(Statement.ORDER);
  }

  private Optional<Statement> nextPage(Statement page) {
    return byOpening.getOrDefault(page.closing(), List.of()).stream()
        .filter(one -> areConsecutive(page, one))
        .min(Statement.ORDER);
  }

  private static boolean areConsecutive(Statement page, Statement next) {
    return page.sequence().isContinuedBy(next.sequence()) && !closed(page).isAfter(closed(next));
  }

  /** The statement that continues another on its closing day. */
  private Optional<Statement> nextOfDay(Statement statement) {
    return statements.stream()
        .filter(
            one ->
                one.format() == statement.format()
                    && closed(one).equals(closed(statement))
                    && Statement.ORDER.compare(one, statement) > 0
                    && !one.lines().isEmpty())
        .min(Statement.ORDER)
        .filter(one -> one.head().opening() == statement.closing())
        .filter(one -> closed(lastPage(one)).equals(closed(statement)));
  }

  private static LocalDate closed(Statement statement) {
    return statement.head().closed();
  }
}
