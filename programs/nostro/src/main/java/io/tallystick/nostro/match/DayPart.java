package io.tallystick.nostro.match;

import io.tallystick.nostro.message.ReportFormat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The lines that one statement has of one booking day. Balances are in minor units. */
public final class DayPart {
  static final Comparator<DayPart> ORDER =
      Comparator.comparing(DayPart::statement, Statement.ORDER);

  private final Statement statement;
  private final List<StoredLine> lines;
  private final long[] balances;
  private final boolean beginsDay;
  private final boolean endsDay;

  /** Empty unless it joins several pages. */
  private final List<DayPart> pages;

  /**
   * @param beginsDay whether the statement also has an earlier day
   * @param endsDay whether it also has a later day
   */
  DayPart(
      Statement statement,
      List<StoredLine> lines,
      long opening,
      boolean beginsDay,
      boolean endsDay) {
    this(statement, lines, opening, beginsDay, endsDay, List.of());
  }

  private DayPart(
      Statement statement,
      List<StoredLine> lines,
      long opening,
      boolean beginsDay,
      boolean endsDay,
      List<DayPart> pages) {
    this.pages = pages;
    this.statement = statement;
    this.lines = lines;
    this.beginsDay = beginsDay;
    this.endsDay = endsDay;
    this.balances = new long[lines.size() + 1];
    balances[0] = opening;
    for (int at = 0; at < lines.size(); at++) {
      balances[at + 1] = balances[at] + lines.get(at).amount();
    }
  }

  /**
   * Joins the pages that clearly continue each other, so that it does not matter in which files
   * they came.
   */
  static List<DayPart> joinPages(List<DayPart> parts) {
    return joinPages(parts, page -> true);
  }

  /**
   * @param mayJoin whether a page may be joined to the one before it
   */
  static List<DayPart> joinPages(List<DayPart> parts, Predicate<DayPart> mayJoin) {
    List<DayPart> pages = parts.stream().filter(part -> part.sequence().isPage()).toList();
    Map<DayPart, DayPart> next = new HashMap<>();
    Map<DayPart, DayPart> previous = new HashMap<>();
    for (DayPart page : pages) {
      List<DayPart> after = pages.stream().filter(page::isContinuedBy).toList();
      if (after.size() == 1
          && mayJoin.test(after.get(0))
          && pages.stream().filter(one -> one.isContinuedBy(after.get(0))).count() == 1) {
        next.put(page, after.get(0));
        previous.put(after.get(0), page);
      }
    }
    return parts.stream()
        .map(
            part ->
                Stream.iterate(part, Objects::nonNull, previous::get)
                    .reduce((later, first) -> first)
                    .orElseThrow())
        .distinct()
        .map(first -> Stream.iterate(first, Objects::nonNull, next::get).toList())
        .flatMap(run -> run.size() > 1 && isOneStatement(run) ? Stream.of(join(run)) : run.stream())
        .toList();
  }

  /** Without a number, a reference that recurs shows pages of overlapping statements. */
  private static boolean isOneStatement(List<DayPart> pages) {
    Set<Long> references = new HashSet<>();
    return pages.get(0).statement.hasUniqueNumber()
        || pages.stream()
            .flatMap(page -> page.lines.stream())
            .filter(StoredLine::hasUniqueReference)
            .allMatch(line -> references.add(Hashes.of(line.bankReference(), line.amount())));
  }

  boolean isContinuedBy(DayPart page) {
    return !endsDay
        && !page.beginsDay
        && closing() == page.opening()
        && sequence().isContinuedBy(page.sequence());
  }

  /** Whether it is unknown which of the day's lines its statement lists before it. */
  boolean isLoose() {
    return !beginsDay && pages().findFirst().orElseThrow().statement.isLoosePage();
  }

  boolean beginsLike(DayPart other) {
    return opening() == other.opening() && size() > 0 && other.size() > 0;
  }

  /** Whether it moves the balance to the one with which a higher number opens. */
  boolean leadsTo(DayPart later) {
    return later.sequence().isAfter(sequence())
        && later.opening() == closing()
        && later.opening() != opening();
  }

  /** Whether it opens with a balance, or with one to which lines of the others lead from there. */
  boolean continues(long balance, List<DayPart> others) {
    Set<Long> reached = new HashSet<>(Set.of(balance));
    int before = 0;
    while (!reached.contains(opening()) && before < reached.size()) {
      before = reached.size();
      for (DayPart other : others) {
        for (int at = 0; at < other.size(); at++) {
          if (reached.contains(other.balance(at))) {
            reached.add(other.balance(at + 1));
          }
        }
      }
    }
    return reached.contains(opening());
  }

  private static DayPart join(List<DayPart> pages) {
    Statement newest =
        pages.stream()
            .map(DayPart::statement)
            .max(Comparator.comparingInt(Statement::number))
            .orElseThrow();
    List<StoredLine> lines = pages.stream().flatMap(page -> page.lines.stream()).toList();
    return new DayPart(
        newest,
        lines,
        pages.get(0).opening(),
        pages.get(0).beginsDay,
        pages.get(pages.size() - 1).endsDay,
        pages);
  }

  Stream<DayPart> pages() {
    return pages.isEmpty() ? Stream.of(this) : pages.stream();
  }

  /** Of joined pages, the one that was loaded last. */
  public Statement statement() {
    return statement;
  }

  StatementSequence sequence() {
    return pages.isEmpty()
        ? statement.sequence()
        : pages.get(0).sequence().through(pages.get(pages.size() - 1).sequence());
  }

  ReportFormat format() {
    return statement.format();
  }

  public List<StoredLine> lines() {
    return lines;
  }

  int size() {
    return lines.size();
  }

  public long opening() {
    return balances[0];
  }

  public long closing() {
    return endsDay || statement.addsUp() ? balances[lines.size()] : statement.closing();
  }

  public long credits() {
    return lines.stream().mapToLong(line -> Math.max(0, line.amount())).sum();
  }

  /** The balance after so many lines. */
  long balance(int count) {
    return balances[count];
  }

  /** The positions of the lines before which the account has a balance. */
  IntStream positionsOf(long balance) {
    return IntStream.range(0, size()).filter(at -> balances[at] == balance);
  }

  /** Whether one of its lines leads to a balance. */
  boolean reaches(long balance) {
    return Arrays.stream(balances).skip(1).anyMatch(one -> one == balance);
  }

  boolean beginsDay() {
    return beginsDay;
  }

  boolean endsDay() {
    return endsDay;
  }

  boolean isWholeDay() {
    return beginsDay && endsDay;
  }
}
