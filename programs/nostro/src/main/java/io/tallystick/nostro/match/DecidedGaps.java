package io.tallystick.nostro.match;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;

/** The gaps that people have assigned or declared empty. Their statements may still arrive. */
final class DecidedGaps {
  private final NavigableMap<LocalDate, BookingDay> days;
  private final List<Gap> gaps = new ArrayList<>();

  /**
   * @param from the closing day of the statement before it
   */
  private record Gap(LocalDate from, Statement after, BankPayment booking) {
    boolean isDeclaredEmpty() {
      return booking.place() == Place.VOID;
    }
  }

  DecidedGaps(NavigableMap<LocalDate, BookingDay> days, List<Statement> statements) {
    this.days = days;
    for (Statement after : statements) {
      for (BankPayment booking : after.gapBookings()) {
        LocalDate from =
            statements.stream()
                .filter(one -> one.recordedNs() < booking.bookedNs())
                .map(one -> one.head().closed())
                .filter(booking.day()::isAfter)
                .max(Comparator.naturalOrder())
                .orElse(LocalDate.MIN);
        gaps.add(new Gap(from, after, booking));
      }
    }
  }

  /** Assigning a credit of a gap that nets to zero does not end it: there may be more. */
  boolean end(MissingStatements.Missing missing) {
    return gaps.stream()
        .anyMatch(
            gap ->
                gap.booking.day().equals(missing.day())
                    && gap.booking.bookedNs() > missing.witness().recordedNs()
                    && (gap.isDeclaredEmpty() || gap.booking.amount() != 0));
  }

  /** Whether members may have the money of a statement's new lines already. */
  boolean isAssigned(LocalDate day, List<StoredLine> lines) {
    return gaps.stream().anyMatch(gap -> !gap.isDeclaredEmpty() && contains(gap, day, lines));
  }

  boolean isDeclaredEmpty(LocalDate day, List<StoredLine> lines) {
    return !isAssigned(day, lines) && gaps.stream().anyMatch(gap -> contains(gap, day, lines));
  }

  private boolean contains(Gap gap, LocalDate day, List<StoredLine> lines) {
    Statement late = lines.get(0).statement();
    if (day.isBefore(gap.from) || day.isAfter(gap.booking.day())) {
      return false;
    }
    boolean isAllNew = lines.size() == late.lines().size();
    return !(day.equals(gap.booking.day()) && isAllNew && follows(late, gap.after, day));
  }

  private boolean follows(Statement late, Statement after, LocalDate day) {
    boolean continues =
        days.get(day).parts().stream()
            .anyMatch(
                part ->
                    part.statement() != late
                        && part.statement().number() >= after.number()
                        && part.closing() == late.head().opening());
    boolean isNumbered = late.format() == after.format() && late.hasUniqueNumber();
    return continues
        && (isNumbered
            ? late.sequence().number() > after.sequence().number()
            : late.closing() != after.head().opening());
  }
}
