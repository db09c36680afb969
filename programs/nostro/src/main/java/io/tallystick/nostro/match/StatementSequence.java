package io.tallystick.nostro.match;

import io.tallystick.nostro.message.ReportFormat;
import java.time.LocalDate;
import java.util.regex.Pattern;

/**
 * A statement's place in the series that the bank sends.
 *
 * @param number 0 if the bank states none
 * @param followsPage whether an earlier page comes before {@code firstPage}
 * @param hasNextPage whether a further page comes after {@code lastPage}
 * @param previousDay the last business day that an earlier statement must report. It is stored, so
 *     that the books need no calendar
 */
public record StatementSequence(
    ReportFormat format,
    long number,
    int firstPage,
    int lastPage,
    boolean followsPage,
    boolean hasNextPage,
    LocalDate previousDay) {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

  /** Releases up to 0.7 stored only a name, such as {@code statement 42}, and a page or 0. */
  static StatementSequence ofName(String name, int page, LocalDate opened) {
    int first = Math.max(1, page);
    return new StatementSequence(
        ReportFormat.UNKNOWN,
        number(name.replaceFirst("^statement ", "")),
        first,
        first,
        first > 1,
        false,
        opened);
  }

  /** 0 unless the text is a number. */
  public static long number(String text) {
    return NUMBER.matcher(text.strip()).matches() ? Long.parseLong(text.strip()) : 0;
  }

  public boolean isPage() {
    return followsPage || hasNextPage;
  }

  boolean sharesNumber(StatementSequence other) {
    return format == other.format && number == other.number;
  }

  boolean sharesPage(StatementSequence other) {
    return firstPage <= other.lastPage && other.firstPage <= lastPage;
  }

  /** Whether it has only some of the other's pages, and does not end the statement earlier. */
  boolean isExcerptOf(StatementSequence other) {
    return isPage()
        && (hasNextPage || lastPage >= other.lastPage)
        && (!other.isPage() || firstPage > other.firstPage || lastPage < other.lastPage);
  }

  /** Whether the numbers, or the pages of one number, put it after the other. */
  boolean isAfter(StatementSequence other) {
    return format == other.format
        && other.number != 0
        && (number > other.number || (number == other.number && firstPage > other.lastPage));
  }

  boolean isContinuedBy(StatementSequence next) {
    return sharesNumber(next) && hasNextPage && next.followsPage && next.firstPage == lastPage + 1;
  }

  StatementSequence through(StatementSequence last) {
    return new StatementSequence(
        format, number, firstPage, last.lastPage, followsPage, last.hasNextPage, previousDay);
  }
}
