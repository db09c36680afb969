package io.tallystick.nostro.match;

import io.tallystick.nostro.message.StatementBalances.Balance;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/**
 * A statement without its lines. Entries before the account's first day count as part of the
 * opening balance.
 *
 * @param name for messages, and common to the pages of one statement
 * @param page its number if one of its balances is intermediate, else 0
 * @param opened date of the opening balance: the statement's first day, or a day before
 * @param opening minor units
 * @param closing minor units
 * @param count number of lines
 * @param digest of closing day, balances and the lines' amounts in any order; 0 for a statement
 *     that was stored without the list of its lines
 * @param splitDigest like {@code digest}, with each batch replaced by its details
 */
public record StatementHead(
    String name,
    int page,
    LocalDate opened,
    long opening,
    LocalDate closed,
    long closing,
    int count,
    long digest,
    long splitDigest) {

  /** The head of a statement with these lines. */
  public static StatementHead of(
      String name, int page, Balance opening, Balance closing, List<StatementLine> lines) {
    long balances =
        Hashes.of(closing.date().toEpochDay(), Hashes.of(opening.amount(), closing.amount()));
    return new StatementHead(
        name,
        page,
        opening.date().isAfter(closing.date()) ? closing.date() : opening.date(),
        opening.amount(),
        closing.date(),
        closing.amount(),
        lines.size(),
        digest(balances, lines.stream().map(StatementLine::report)),
        digest(balances, lines.stream().flatMap(StatementLine::payments)));
  }

  private static long digest(long balances, Stream<Report> lines) {
    return Hashes.of(balances, lines.mapToLong(line -> Hashes.of(line.amount(), 0)).sum()) | 1;
  }

  /**
   * Whether its lines were booked by their references alone, so that some may be lost or doubled.
   */
  public boolean isUnverified() {
    return digest == 0;
  }

  boolean hasSameEntries(StatementHead other) {
    return digest == other.digest || splitDigest == other.splitDigest;
  }

  boolean hasSameBalances(StatementHead other) {
    return closed.equals(other.closed) && opening == other.opening && closing == other.closing;
  }

  boolean isOtherPageOf(StatementHead other) {
    return page != 0 && other.page != 0 && page != other.page && name.equals(other.name);
  }

  /** Whether one is the page after the other, by their numbers and balances. */
  boolean isNextPageTo(StatementHead other) {
    return isOtherPageOf(other)
        && ((page == other.page + 1 && opening == other.closing)
            || (other.page == page + 1 && other.opening == closing));
  }

  /** Whether one is a page of the other by their numbers, as when only one format has pages. */
  boolean isPageOrWholeOf(StatementHead other) {
    return name.equals(other.name) && (page == 0) != (other.page == 0);
  }

  boolean isNumberedLike(StatementHead other) {
    return name.equals(other.name) && page == other.page;
  }

  /** Whether both may have entries of one day. */
  boolean mayShareDay(StatementHead other) {
    return !opened.isAfter(other.closed) && !other.opened.isAfter(closed);
  }

  /** Whether both certainly cover one day, however their opening balances are dated. */
  boolean sharesDay(StatementHead other) {
    return !firstCertainDay().isAfter(other.closed) && !other.firstCertainDay().isAfter(closed);
  }

  private LocalDate firstCertainDay() {
    return opened.isBefore(closed) ? opened.plusDays(1) : closed;
  }

  /** Whether it covers a day from its beginning to its end, and goes on after it. */
  boolean spans(LocalDate day) {
    return opened.isBefore(day) && closed.isAfter(day);
  }

  /** Whether it closes on a day, or {@link #spans} it. */
  public boolean covers(LocalDate day) {
    return closed.equals(day) || spans(day);
  }

  /** Whether one opens where the other closes, and they differ in a balance. */
  boolean adjoins(StatementHead other) {
    return (opening == other.closing || closing == other.opening) && !hasSameBalances(other);
  }
}
