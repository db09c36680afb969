package io.tallystick.nostro.match;

import io.tallystick.nostro.match.BookingDay.Question;
import io.tallystick.nostro.message.ReportFormat;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * All booking days of an account, as its stored statements decide them. Valid until the books
 * change.
 *
 * @param due oldest day first. Once they are booked, another format may have further lines
 */
public record BookingDays(
    NavigableMap<LocalDate, BookingDay> days,
    NavigableMap<LocalDate, DayBalance> balances,
    NavigableMap<LocalDate, Fault> faults,
    Map<LocalDate, Question> questions,
    List<Due> due,
    long opening) {

  /**
   * Lines of one statement and day that are to be booked, in their order.
   *
   * @param isInAssignedGap whether members may have their money already
   */
  public record Due(BookingDay day, List<StoredLine> lines, boolean isInAssignedGap) {}

  /**
   * The one open item of a day.
   *
   * @param statement the one before which a gap is booked
   */
  record Fault(ItemKind kind, String what, Statement statement) {}

  public Collection<BookingDay> all() {
    return days.values();
  }

  public Optional<BookingDay> on(LocalDate date) {
    return Optional.ofNullable(days.get(date));
  }

  public Optional<Question> question(LocalDate date) {
    return Optional.ofNullable(questions.get(date));
  }

  /** Whether lines of a statement wait for a decision on their day. */
  public boolean holds(BookingDay day, DayPart part) {
    return day.isHeld(part)
        || day.isInDoubt(part)
        || question(day.date()).flatMap(Question::newcomer).stream()
            .flatMap(DayPart::pages)
            .anyMatch(part::equals);
  }

  public NavigableSet<LocalDate> gapDays() {
    return faults.keySet().stream()
        .filter(day -> faults.get(day).kind() == ItemKind.GAP)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Whether a statement has booked nothing on a day that asks. */
  public boolean isInQuestion(Statement statement) {
    return questions.keySet().stream()
        .flatMap(date -> days.get(date).parts().stream())
        .anyMatch(
            part ->
                part.statement() == statement
                    && part.lines().stream().allMatch(line -> line.payment().isEmpty()));
  }

  /** The bank's last balance; the account's opening balance without a statement. */
  public long closing() {
    return balances.isEmpty() ? opening : balances.lastEntry().getValue().closing();
  }

  /** The last balance without the open gaps. */
  long explained() {
    return balances.isEmpty() ? opening : balances.lastEntry().getValue().explained();
  }

  /** Whether a statement that is held or has yet to arrive may have a payment of about that day. */
  boolean mayGrow(LocalDate date) {
    LocalDate next = days.higherKey(date);
    if (next == null) {
      return on(date).filter(day -> day.has(ReportFormat.UNKNOWN)).isEmpty();
    }
    return !days.get(next).has(ReportFormat.UNKNOWN)
        && faults.ceilingKey(date.minusDays(Report.LAG_DAYS_MAX)) != null;
  }
}
