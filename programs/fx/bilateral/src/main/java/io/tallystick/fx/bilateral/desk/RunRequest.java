package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.client.UserData;
import io.tallystick.fx.bilateral.book.RunBook;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A payment run's request at {@code control}. It has a few rows, however many orders it covers. */
record RunRequest(RunBook.Run run, MemberMoney money) {
  /** Later, {@code control} may have forgotten that the request was declined or has expired. */
  private static final Duration SUBMITTED_WITHIN = Duration.ofDays(1);

  private static final Duration SIGNED_WITHIN = Duration.ofMinutes(10);

  enum State {
    /** Scheduled, but {@code control} was full, or the process ended before it made the request. */
    UNSENT,

    /** A person has listed it, but has not signed its request. It changes no payable's stage. */
    UNSIGNED,
    WAITING,
    APPROVED,
    /** Declined, expired or lapsed. */
    ENDED
  }

  /** Links the records of a run's orders with its approval; never 0. */
  static long tag(RunEvent.Approved terms) {
    return (new Ids().digest(terms.note()).high() >>> 1) | 1;
  }

  static String digest(List<String> orders) {
    return KeyedIds.hex(new Ids().digest(String.join(" ", orders)));
  }

  State state(Instant now) {
    Posting row = row();
    // Read first, or a run that is approved in between would pass for ended.
    RequestState request = atControl();
    if (money
        .ledger()
        .find(row.id())
        .filter(booked -> booked.data().equals(row.data()))
        .isPresent()) {
      return digest(run.orders()).equals(run.terms().digest()) ? State.APPROVED : State.ENDED;
    }
    if (request == RequestState.UNKNOWN && !run.isScheduled()) {
      return State.UNSIGNED;
    }
    if (request == RequestState.UNKNOWN && now.isBefore(run.listedAt().plus(SUBMITTED_WITHIN))) {
      return State.UNSENT;
    }
    return request == RequestState.WAITING ? State.WAITING : State.ENDED;
  }

  RequestState atControl() {
    return money
        .ledger()
        .requestState(Approvals.chain(money, List.of(row()), Evidence.ofLines(run.remarks())));
  }

  /**
   * Returns whether the run is approved.
   *
   * @throws TallystickException {@code run_lapsed}
   */
  boolean submit() {
    boolean isApproved;
    try {
      isApproved = Approvals.request(money, List.of(row()), Evidence.ofLines(run.remarks()));
    } catch (TallystickException e) {
      requireNotLapsed();
      throw e;
    }
    requireNotLapsed();
    return isApproved;
  }

  private void requireNotLapsed() {
    Posting lapse = lapse();
    if (money
        .ledger()
        .find(lapse.id())
        .filter(one -> one.data().equals(lapse.data()))
        .isPresent()) {
      throw DeskError.RUN_LAPSED.error(
          "the payment run %s was not signed within %d minutes, or a newer one has replaced it: request it again"
              .formatted(run.terms().name(), SIGNED_WITHIN.toMinutes()));
    }
  }

  /** Whether an unsigned run has had its time. */
  boolean isOverdue(Instant now) {
    return !now.isBefore(run.listedAt().plus(SIGNED_WITHIN));
  }

  Posting lapse() {
    return new RunEvent.Lapsed(run.terms()).posting(row().id());
  }

  private Posting row() {
    long tag = tag(run.terms());
    Posting row = run.terms().posting(money.ids().run(tag));
    return row.with(new UserData(row.data().data128(), tag, 0));
  }
}
