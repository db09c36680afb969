package io.tallystick.fx.club.scheduled;

import io.tallystick.fx.club.defaults.Shortfall;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.event.day.Round;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.payout.PayOutRunner;
import io.tallystick.nostro.payout.PayOutSchedule;
import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.forgotten.Due;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The desk's automatic pay-outs. Each close withdraws what earlier closes have left unbooked, and
 * makes the long balances due, less what the next settlement day needs. Not thread-safe.
 */
final class DayPayOuts implements PayOutSchedule {
  private static final Duration BETWEEN_FOLLOW_UPS = Duration.ofSeconds(5);

  private final DayContext day;
  private final ClubDesk desk;
  private final DayRecords records;
  private final PayOutRounds rounds;
  private final PayOutRunner runner;
  private final Set<PayOut> due = new LinkedHashSet<>();

  /** Of no value date until the first has begun. */
  private Round round = new Round(LocalDate.MIN, false);

  private boolean isClosed;

  /** How many pay-outs of the round and its follow-ups have been read. */
  private int known;

  /** Whether the round has withheld anything. */
  private boolean owes;

  private final Cooldown afterFollowUp = new Cooldown(BETWEEN_FOLLOW_UPS);

  DayPayOuts(DayContext day, DayRecords records, PayOutRunner runner) {
    this.day = day;
    this.desk = day.desk();
    this.records = records;
    this.rounds = new PayOutRounds(day, records);
    this.runner = runner;
  }

  /** Orders what is due after the latest close. */
  void run(LocalDate valueDate) throws IOException {
    boolean isClosedNow = desk.isClosed(valueDate);
    if (!round.valueDate().equals(valueDate) || isClosed != isClosedNow) {
      begin(records.lastRound(valueDate, isClosedNow));
      isClosed = isClosedNow;
    }
    followUp();
    runner.order(this);
  }

  private void begin(Round next) {
    List<PayOut> earlier = rounds.unendedBefore(next);
    if (!records.isFixed(next)) {
      // Before the balances are read, so that they include each amount that will not be paid.
      for (PayOut payOut : earlier) {
        if (runner.withdraw(payOut, this)) {
          day.events().withdrawn(payOut);
        }
      }
      if (!desk.isClosed(next.valueDate())) {
        records.expectSecondRound(next.valueDate());
      }
      rounds.fix(next);
    }
    due.clear();
    add(rounds.bookedOrInDoubt(earlier));
    List<PayOut> fixed = records.payOuts(next);
    add(fixed);
    known = fixed.size();
    owes = !records.owed(next).isEmpty();
    round = next;
  }

  /** Also takes over the follow-ups that another server has fixed. */
  private void followUp() {
    if (!owes || !afterFollowUp.tryBegin(day.clock().instant())) {
      return;
    }
    // A date that no bank keeps open is about to close, and its second round pays the rest.
    if (isClosed
        || desk.defaults().shortfalls(round.valueDate()).stream().anyMatch(Shortfall::keepsOpen)) {
      rounds.followUp(round);
    }
    List<PayOut> all = records.payOuts(round);
    add(all.subList(known, all.size()));
    known = all.size();
  }

  private void add(List<PayOut> payOuts) {
    payOuts.stream().filter(one -> !records.isEnded(one)).forEach(due::add);
  }

  @Override
  public List<PayOut> due() {
    return List.copyOf(due);
  }

  /** Its scheduled close, or an earlier manual one. */
  @Override
  public Due since(PayOut payOut) {
    Round its = Round.of(payOut).orElseThrow();
    Instant closing = day.rules().hours().orElseThrow().closing(its.valueDate());
    return Due.at(
        Math.min(TimeUnit.SECONDS.toNanos(closing.getEpochSecond()), records.fixedNs(its)));
  }

  @Override
  public void end(PayOut payOut) {
    records.end(payOut);
    due.remove(payOut);
  }
}
