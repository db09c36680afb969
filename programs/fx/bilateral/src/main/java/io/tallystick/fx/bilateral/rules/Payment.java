package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * An open payable in the {@link PaymentProjection}.
 *
 * @param fixing empty until its trades are fixed
 * @param deal see {@link Exposures}
 * @param shortfall the minor units that its run's approver lets it take from later orders
 */
public record Payment(
    Optional<Fixing> fixing,
    String counterparty,
    String deal,
    Amount amount,
    Times times,
    Status status,
    long shortfall) {
  /**
   * @param date on which it can settle: the value date, or later
   * @param bookedAt the earliest time at which its order is booked
   * @param cutOff the one that it should meet; it may have passed
   * @param isNear whether it is fixed, or settles by the end of the next settlement day
   */
  public record Times(
      LocalDate valueDate, LocalDate date, Instant bookedAt, Instant cutOff, boolean isNear) {}

  public enum Status {
    /** It is approved, and its time has come. */
    READY,
    /** It lacks at most its approval and its time. */
    COMING,
    /** It is not fixed, not agreed or held, but may still meet its cut-off. */
    UNCERTAIN,
    /**
     * It is stopped, or has missed its cut-off for a cause other than cash. It reserves nothing.
     */
    PARKED
  }

  public static Payment of(
      Fixing fixing, Amount open, Timetable timetable, Instant now, Status status, long shortfall) {
    String currency = open.currency();
    LocalDate valueDate = fixing.valueDate();
    Times times =
        new Times(
            valueDate,
            timetable.paymentDate(currency, valueDate, now),
            timetable.bookingTime(currency, valueDate, now),
            timetable.deadline(fixing, currency),
            /* isNear= */ true);
    return new Payment(
        Optional.of(fixing),
        fixing.name().counterparty(),
        fixing.name().series(),
        open,
        times,
        status,
        shortfall);
  }

  static Payment of(
      Draft draft, Amount amount, Timetable timetable, Instant now, boolean isStopped) {
    String currency = amount.currency();
    Instant fixedAt = draft.dueAt().isAfter(now) ? draft.dueAt() : now;
    LocalDate date = timetable.paymentDate(currency, draft.valueDate(), fixedAt);
    Times times =
        new Times(
            draft.valueDate(),
            date,
            timetable.bookingTime(currency, draft.valueDate(), fixedAt),
            timetable.tables().cutOffs().get(currency).on(date),
            !date.isAfter(timetable.nextDay(currency, now)));
    return new Payment(
        Optional.empty(),
        draft.counterparty(),
        draft.deal(),
        amount,
        times,
        isStopped ? Status.PARKED : Status.UNCERTAIN,
        0);
  }

  public String currency() {
    return amount.currency();
  }

  List<PaymentEvent.Released> releases() {
    return fixing.map(Fixing::releases).orElse(List.of());
  }

  boolean isCounted() {
    return status != Status.PARKED;
  }
}
