package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * One report of a payment: a statement's line, a notice, or a detail of either. Holds only what
 * pairing requires, since a statement may have 100,000 lines.
 *
 * @param amount minor units, negative for a debit
 * @param bookingDay days since 1970, or {@link #UNDATED}
 * @param valueDay likewise
 * @param reportedDay closing day of its statement, or the day on which its notice was read
 * @param fingerprint of a notice's message, position and content, or of an intraday entry's content
 *     and rank among equal ones; 0 for other reports
 */
public record Report(
    Source source,
    long amount,
    int bookingDay,
    int valueDay,
    int reportedDay,
    ReferenceSet references,
    Payer payer,
    boolean isReversal,
    long fingerprint) {
  public static final int UNDATED = Integer.MIN_VALUE;

  /** The most days by which a statement's line follows its notice, over a long weekend. */
  static final int LAG_DAYS_MAX = 5;

  /** A report of an amount alone. */
  public static Report of(Source source, long amount, LocalDate day, Payer payer) {
    int booked = day(Optional.of(day));
    ReferenceSet none = new ReferenceSet(0, 0, LongStream.empty());
    return new Report(
        source, amount, booked, UNDATED, booked, none, payer, /* isReversal= */ false, 0);
  }

  /** A date as reports hold it. */
  public static int day(Optional<LocalDate> date) {
    return date.map(one -> Math.toIntExact(one.toEpochDay())).orElse(UNDATED);
  }

  /** The date of a {@link #day(Optional)}. */
  public static Optional<LocalDate> date(int day) {
    return day == UNDATED ? Optional.empty() : Optional.of(LocalDate.ofEpochDay(day));
  }

  /** The booking day, or else the value day. */
  public int day() {
    return bookingDay == UNDATED ? valueDay : bookingDay;
  }

  /** The first day on which it may have been booked: a value day can lie after the report. */
  public int earliestDay() {
    return bookingDay == UNDATED ? Math.min(valueDay, reportedDay) : bookingDay;
  }

  /** The value date of a credit, if that lies after a day. */
  public Optional<LocalDate> forwardTo(LocalDate today) {
    return amount > 0 && valueDay > today.toEpochDay()
        ? Optional.of(LocalDate.ofEpochDay(valueDay))
        : Optional.empty();
  }

  /** Whether the dates allow that both report one payment. */
  boolean sharesDay(Report other) {
    if (day() == UNDATED || other.day() == UNDATED) {
      return true;
    }
    if (bookingDay != UNDATED && other.bookingDay != UNDATED) {
      return bookingDay == other.bookingDay;
    }
    return days().anyMatch(day -> day == other.bookingDay || day == other.valueDay);
  }

  /** Whether this may be booked at most {@link #LAG_DAYS_MAX} days before the other. */
  boolean isShortlyBefore(Report other) {
    return earliestDay() <= other.day() && other.earliestDay() <= (long) day() + LAG_DAYS_MAX;
  }

  /**
   * Whether one is an intraday entry, and their days are neighbours. Around midnight, a bank's
   * systems may date one booking differently.
   */
  boolean isAcrossMidnight(Report other) {
    return (source.isIntraday() || other.source.isIntraday())
        && Math.abs((long) day() - other.day()) == 1;
  }

  /**
   * Whether both may report one pay-in with different amounts, such as before and after charges.
   * Banks use their references again, so the member and the day must agree too.
   */
  boolean restates(Report other) {
    return amount != other.amount
        && isPayIn()
        && other.isPayIn()
        && payer.member().equals(other.payer.member())
        && !references.differsInUetr(other.references)
        && (references.sharesUetr(other.references)
            || (references.bank() != 0
                && references.bank() == other.references.bank()
                && sharesDay(other)));
  }

  /** Whether it is a credit that names one member. */
  boolean isPayIn() {
    return amount > 0 && !isReversal && payer.isMember();
  }

  /** Whether these are certainly two payments. */
  boolean contradicts(Report other) {
    return amount != other.amount
        || differsInParty(other)
        || references.differsInUetr(other.references);
  }

  boolean differsInParty(Report other) {
    return payer.differsFrom(other.payer)
        || payer.isStrangerTo(other.payer, references.sharesBankReference(other.references));
  }

  /** The dates that are stated. */
  LongStream days() {
    return bookingDay == valueDay || valueDay == UNDATED || bookingDay == UNDATED
        ? LongStream.of(day())
        : LongStream.of(bookingDay, valueDay);
  }
}
