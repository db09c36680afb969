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
    long splitDigest,
    StatementSequence sequence,
    StatementContent content) {
  /** A head as releases up to 0.7 stored it. */
  public StatementHead(
      String name,
      int page,
      LocalDate opened,
      long opening,
      LocalDate closed,
      long closing,
      int count,
      long digest,
      long splitDigest) {
    this(
        name,
        page,
        opened,
        opening,
        closed,
        closing,
        count,
        digest,
        splitDigest,
        StatementSequence.ofName(name, page, opened),
        StatementContent.NONE);
  }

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

  public StatementHead with(StatementSequence place, StatementContent stored) {
    return new StatementHead(
        name, page, opened, opening, closed, closing, count, digest, splitDigest, place, stored);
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

  /** Whether it closes on a day, or covers all of it and goes on. */
  public boolean covers(LocalDate day) {
    return closed.equals(day) || (opened.isBefore(day) && closed.isAfter(day));
  }
}
