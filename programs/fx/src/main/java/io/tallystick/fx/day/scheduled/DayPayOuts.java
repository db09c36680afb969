package io.tallystick.fx.day.scheduled;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.day.scheduled.DayRecords.Round;
import io.tallystick.fx.defaults.Shortfall;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.funding.PaymentResult;
import io.tallystick.fx.funding.bank.AnnouncedPayOuts;
import io.tallystick.fx.funding.bank.DeskPayOuts;
import io.tallystick.nostro.desk.OrderFolder;
import io.tallystick.nostro.desk.PayOuts;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.inbox.Retries;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.Treasury;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Pays out long balances after a close, less what the next settlement day needs. One bank's refusal
 * delays no other. Not thread-safe.
 */
final class DayPayOuts {
  /** Between checks of a pay-out that waits for approval. Another task pays it once approved. */
  private static final Duration BETWEEN_REQUESTS = Duration.ofHours(1);

  /** After this time without a file, the server that booked a pay-out is taken to have ended. */
  private static final Duration TO_WRITE = Duration.ofMinutes(1);

  private static final Duration BETWEEN_FOLLOW_UPS = Duration.ofSeconds(5);

  private static final String FUNDS_NEEDED = "funds_needed";

  private final DayContext day;
  private final Desk desk;
  private final DayRecords records;
  private final PayOutRounds rounds;
  private final DeskPayOuts payOuts;
  private final Retries<Payment> retries;
  private final Map<Payment, Instant> requested = new HashMap<>();

  /** The pay-outs of whose missing file the operators have been told. */
  private final Set<Payment> unwritten = new HashSet<>();

  /** Of no value date until the first has begun. */
  private Round round = new Round(LocalDate.MIN, false);

  private boolean isClosed;
  private List<Payment> unfinished = List.of();

  /** How many pay-outs of the round and its follow-ups have been added to {@link #unfinished}. */
  private int known;

  /** Whether the round has withheld anything. */
  private boolean owes;

  private Instant nextFollowUp = Instant.MIN;

  DayPayOuts(DayContext day, DayRecords records) {
    this.day = day;
    this.desk = day.desk();
    this.records = records;
    this.rounds = new PayOutRounds(day, records);
    this.payOuts =
        new DeskPayOuts(
            day.ledger(),
            day.open(),
            day.program(),
            OrderFolder.ofServer(BankFolder.orders(day.folders().bank()), day.rules().calendars()),
            day.folders().payments());
    this.retries = new Retries<>(day.clock());
  }

  /**
   * Orders what is due after the latest close. What an earlier close left unpaid is part of its
   * balances.
   */
  void run(LocalDate valueDate) throws IOException {
    boolean isClosedNow = desk.isClosed(valueDate);
    if (!round.valueDate().equals(valueDate) || isClosed != isClosedNow) {
      begin(isClosedNow ? records.lastRound(valueDate) : new Round(valueDate, false));
      isClosed = isClosedNow;
    }
    followUp();
    for (Payment payment : List.copyOf(unfinished)) {
      if (isDue(payment)) {
        attempt(payment);
      }
    }
  }

  /** Writes the orders of manual pay-outs whose command ended after the booking. */
  void finishManual() throws IOException {
    try {
      payOuts.finish(day.events()::ordered);
    } catch (OrderNotWritten e) {
      AnnouncedPayOuts.beside(day.folders().payments())
          .withoutOrder(desk)
          .forEach(payment -> alarmUnwritten(payment, e));
      throw e;
    }
  }

  private void begin(Round next) {
    if (records.fixed(next).isEmpty()) {
      if (!desk.isClosed(next.valueDate())) {
        records.expectSecondRound(next.valueDate());
      }
      rounds.fix(next);
    }
    List<Payment> payments = new ArrayList<>(rounds.payments(next));
    known = payments.size();
    owes = !records.owed(next).isEmpty();
    if (next.isSecond()) {
      // Money may have left in the first round without its order being written.
      rounds.payments(new Round(next.valueDate(), false)).stream()
          .filter(desk::isPaidOut)
          .forEach(payments::add);
    }
    payments.addAll(rounds.unwrittenBefore(next.valueDate()));
    unfinished = payments;
    requested.clear();
    unwritten.clear();
    round = next;
  }

  /** Also takes over the follow-ups that another server has fixed. */
  private void followUp() {
    if (!owes || day.clock().instant().isBefore(nextFollowUp)) {
      return;
    }
    nextFollowUp = day.clock().instant().plus(BETWEEN_FOLLOW_UPS);
    // A date that no bank keeps open is about to close, and its second round pays the rest.
    if (isClosed
        || desk.defaults().shortfalls(round.valueDate()).stream().anyMatch(Shortfall::keepsOpen)) {
      rounds.followUp(round);
    }
    List<Payment> all = rounds.payments(round);
    unfinished.addAll(all.subList(known, all.size()));
    known = all.size();
  }

  private boolean isDue(Payment payment) {
    Instant last = requested.get(payment);
    return retries.isDue(payment)
        && (last == null || !day.clock().instant().isBefore(last.plus(BETWEEN_REQUESTS)));
  }

  private void attempt(Payment payment) throws IOException {
    try {
      if (records.isEnded(payment)) {
        unfinished.remove(payment);
      } else if (pay(payment)) {
        end(payment);
      }
    } catch (OrderNotWritten e) {
      alarmUnwritten(payment, e);
      unfinished.stream()
          .filter(other -> !unwritten.contains(other))
          .filter(other -> desk.isPaidOut(other) && !records.isEnded(other))
          .forEach(other -> alarmUnwritten(other, e));
      // Further pay-outs would be booked without their files too.
      throw e;
    } catch (TallystickException e) {
      if (Failures.isOutage(e)) {
        throw e;
      }
      if (retries.failed(payment, e.code())
          && !(e.code().equals(FUNDS_NEEDED) && desk.isPaidOut(payment))) {
        alarm(payment, "is not made: " + Failures.line(e));
      }
      if (Set.of("order_withdrawn", Treasury.REFERENCE_USED).contains(e.code())) {
        end(payment);
      }
    }
  }

  private void alarmUnwritten(Payment payment, OrderNotWritten failure) {
    if (unwritten.add(payment)) {
      alarm(
          payment,
          "waits for its file, which cannot be written: " + Failures.ofFile(failure.getCause()));
    }
  }

  private void alarm(Payment payment, String problem) {
    String amount = day.balances().text(payment.currency(), payment.amount());
    day.events()
        .alarm(
            "pay_out_refused",
            "pay-out %s of %s %s".formatted(payment.reference(), amount, problem));
  }

  /** Returns whether nothing is left to do. */
  private boolean pay(Payment payment) throws IOException {
    if (!desk.isPaidOut(payment)) {
      if (payOuts.isPaidByBank(payment, this::due)) {
        return true;
      }
      requireFree(payment);
    }
    Optional<Paid> paid = payOuts.payByOrder(payment);
    if (paid.isEmpty()) {
      return payAtOnce(payment);
    }
    if (paid.get().outcome() != PaymentOutcome.WAITING) {
      paid.get().file().ifPresent(file -> day.events().ordered(payment, file));
      return true;
    }
    if (requested.put(payment, day.clock().instant()) == null) {
      day.events().awaitsApproval(payment);
    }
    return false;
  }

  /** The scheduled close, or an earlier manual one. */
  private Due due() {
    Instant closing = day.rules().hours().orElseThrow().closing(round.valueDate());
    return Due.at(
        Math.min(TimeUnit.SECONDS.toNanos(closing.getEpochSecond()), records.fixedNs(round)));
  }

  /** A late attempt must not take the funding of trades that were matched since the close. */
  private void requireFree(Payment payment) {
    if (desk.defaults().payOuts().payable(List.of(payment.currency())).stream()
        .filter(one -> one.bank().equals(payment.bank()))
        .noneMatch(one -> one.balance() - one.keptBack() >= payment.amount())) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          FUNDS_NEEDED,
          "the balance has since been spent, or the next settlement day needs it: the next close pays what is left");
    }
  }

  private boolean payAtOnce(Payment payment) throws IOException {
    PaymentResult result = desk.payOut(payment);
    Settled booked = day.ledger().find(result.transfer()).orElseThrow();
    if (result.outcome() != PaymentOutcome.DONE
        && PayOuts.leavesFileToOperator(day.ledger(), booked, payment.reference())) {
      return true;
    }
    if (result.outcome() != PaymentOutcome.DONE
        && day.clock().instant().isBefore(booked.time().plus(TO_WRITE))) {
      retries.failed(payment, "");
      return false;
    }
    day.events().ordered(payment, payOuts.write(payment, result));
    return true;
  }

  private void end(Payment payment) {
    records.end(payment);
    unfinished.remove(payment);
    retries.succeeded(payment);
  }
}
