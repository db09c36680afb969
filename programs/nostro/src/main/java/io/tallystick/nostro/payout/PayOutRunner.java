package io.tallystick.nostro.payout;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.ForgottenFiles;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.orderbook.OrderRequests.Unpaid;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.calendar.Cooldown;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.file.OrderNotWritten;
import io.tallystick.program.inbox.Retries;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Makes a server's pay-outs, for cards and FX alike. One member's refusal delays no other. Any
 * number of servers may run at once, and each may end at any moment. Not thread-safe.
 */
public final class PayOutRunner {
  /** Between checks of a request that waits. {@link #finish} books it as soon as it is approved. */
  private static final Duration BETWEEN_REQUESTS = Duration.ofHours(1);

  /** Codes after which a reference can never be paid. */
  private static final Set<ErrorCode> FINAL_REFUSALS =
      Set.of(ProgramError.ORDER_WITHDRAWN, ProgramError.REFERENCE_USED);

  private final Ledger ledger;
  private final BankProgram program;
  private final Path bank;
  private final PayOutFolders folders;
  private final InstantSource clock;
  private final PayOutLog log;
  private final String who;
  private final FileRetry files;
  private final RecallFiles recalls;
  private final Retries<PayOut> retries;
  private final Map<PayOut, Instant> requested = new HashMap<>();

  /** The pay-outs that the schedule has listed last. */
  private Set<PayOut> due = Set.of();

  /** The code of the last refusal of each pay-out that is due or approved. */
  private final Map<PayOut, String> refusals = new HashMap<>();

  /** Time of the newest transfer when approved orders were last tried; 0 to try them again. */
  private long checkedNs;

  private boolean hasStarted;

  /**
   * @param bank the folder of the settlement banks' files
   * @param who the server's name in notes
   */
  public PayOutRunner(
      Ledger ledger,
      BankProgram program,
      Path bank,
      InstantSource clock,
      PayOutLog log,
      String who) {
    this.ledger = ledger;
    this.program = program;
    this.bank = bank;
    this.folders = PayOutFolders.ofBank(bank);
    this.clock = clock;
    this.log = log;
    this.who = who;
    this.files = new FileRetry(program, folders, clock, log);
    this.recalls = new RecallFiles(program, folders, clock);
    this.retries = new Retries<>(clock);
  }

  /** Writes missing files, books approved orders, and writes approved recalls. */
  public void finish() throws IOException {
    finish(order -> true);
  }

  /** The same for a program whose schedule books some of the approved orders itself. */
  public void finish(Predicate<PaymentOrder> isBookedHere) throws IOException {
    BankTables tables = program.tables(ledger);
    if (tables.members().isEmpty()) {
      return;
    }
    MemberMoney money = program.money(ledger);
    if (!hasStarted) {
      // These files may be the only trace of orders that the bank already has.
      new ForgottenFiles(money, bank).setAside();
      hasStarted = true;
    }
    files.run(money);
    files.requireWritable();
    long newestNs = ledger.newestNs();
    if (newestNs != checkedNs) {
      folders.bookingMarks(money).requireBookings();
      checkedNs = payApproved(money, tables, isBookedHere) ? newestNs : 0;
    }
    recalls.run(money, newestNs);
  }

  /** Returns whether every refusal will last until the ledger changes. */
  private boolean payApproved(
      MemberMoney money, BankTables tables, Predicate<PaymentOrder> isBookedHere)
      throws IOException {
    List<PaymentOrder> approved =
        new OrderRequests(money)
            .unpaid().stream()
                .filter(Unpaid::isDue)
                .map(Unpaid::order)
                .filter(isBookedHere)
                .toList();
    Set<PayOut> open = new HashSet<>(due);
    approved.forEach(order -> open.add(PayOut.of(order)));
    refusals.keySet().retainAll(open);
    boolean isLasting = true;
    for (PaymentOrder order : approved) {
      PayOut payOut = PayOut.of(order);
      try {
        payApproved(order, money, tables).ifPresent(file -> log.orderedAfterApproval(payOut, file));
      } catch (OrderNotWritten e) {
        throw alarm(payOut, e);
      } catch (TallystickException e) {
        if (Failures.isOutage(e)) {
          throw e;
        }
        isLasting &= e.kind() == ErrorKind.UNPROCESSABLE;
        if (isNew(payOut, e)) {
          log.refusedAfterApproval(payOut, e);
        }
      }
    }
    return isLasting;
  }

  /** Returns the file, if this server has booked the order. */
  private Optional<Path> payApproved(PaymentOrder order, MemberMoney money, BankTables tables)
      throws IOException {
    if (order.isToPayer()) {
      return new Returns(ledger, program, tables, folders, Booker.SERVER).pay(order, who).file();
    }
    PayOut payOut = PayOut.of(order);
    // An order that was approved under other tables requests a new approval.
    Optional<Nostro> nostro = tables.payingFrom(payOut.currency(), order.nostro().use());
    if (nostro.isEmpty() && !order.isAdvice()) {
      throw nostroMissing(payOut);
    }
    PayOuts payOuts = payOuts(tables);
    if (payOuts.isPaidByBank(payOut, () -> OrderBook.of(money).due(payOut.key()))) {
      return Optional.empty();
    }
    return (nostro.isPresent() ? payOuts.pay(payOut, nostro.get(), who) : payOuts.pay(payOut, who))
        .file();
  }

  /** Requests or books the automatic pay-outs that are due. */
  public void order(PayOutSchedule schedule) throws IOException {
    order(schedule.due(), schedule);
  }

  /** The same for some of them. */
  public void order(List<PayOut> selected, PayOutSchedule schedule) throws IOException {
    due = new LinkedHashSet<>(selected);
    requested.keySet().retainAll(due);
    retries.forgetIf(payOut -> !due.contains(payOut));
    List<PayOut> ready = due.stream().filter(this::isReady).toList();
    if (ready.isEmpty()) {
      return;
    }
    files.requireWritable();
    PayOuts payOuts = payOuts(program.tables(ledger));
    for (PayOut payOut : ready) {
      try {
        if (schedule.isStillDue(payOut) && !endIfMade(payOut, schedule, payOuts)) {
          pay(payOut, schedule, payOuts);
        }
        retries.succeeded(payOut);
      } catch (OrderNotWritten e) {
        throw alarm(payOut, e);
      } catch (TallystickException e) {
        refused(payOut, schedule, e);
      }
    }
  }

  /**
   * Withdraws an automatic pay-out, unless it is booked or waits for a person after a recovery. A
   * booking competes for the same id, so a late approval or another server cannot pay it as well.
   *
   * @return whether this call has withdrawn it
   */
  public boolean withdraw(PayOut payOut, PayOutSchedule schedule) {
    try {
      if (endIfMade(payOut, schedule, payOuts(program.tables(ledger)))) {
        return false;
      }
      PaymentOutcome outcome = new OrderRequests(program.money(ledger)).withdraw(payOut.key(), who);
      schedule.end(payOut);
      return outcome == PaymentOutcome.DONE;
    } catch (TallystickException e) {
      if (e.isAnyOf(FINAL_REFUSALS) || e.is(BankError.ORDER_SENT)) {
        schedule.end(payOut);
      } else if (!e.is(ProgramError.PAY_OUT_UNDECIDED)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * After a recovery, ends the pay-outs that the bank has made, and lists those in doubt. It
   * requests and books nothing.
   */
  public void screen(List<PayOut> unbooked, PayOutSchedule schedule) {
    if (unbooked.isEmpty() || ledger.lastRestore().isEmpty()) {
      return;
    }
    PayOuts payOuts = payOuts(program.tables(ledger));
    for (PayOut payOut : unbooked) {
      try {
        if (payOuts.isPaidByBank(payOut, () -> schedule.since(payOut))) {
          schedule.end(payOut);
        }
      } catch (TallystickException e) {
        if (e.isAnyOf(FINAL_REFUSALS)) {
          schedule.end(payOut);
        } else if (!e.is(ProgramError.PAY_OUT_UNDECIDED)) {
          throw e;
        }
      }
    }
  }

  private boolean isReady(PayOut payOut) {
    Instant last = requested.get(payOut);
    return retries.isDue(payOut)
        && (last == null || Cooldown.isOver(last, BETWEEN_REQUESTS, clock.instant()));
  }

  /** Ends a pay-out that is booked, or that the bank paid before a recovery. */
  private boolean endIfMade(PayOut payOut, PayOutSchedule schedule, PayOuts payOuts) {
    Optional<Settled> booking = program.booking(ledger, payOut);
    if (booking.isPresent()) {
      new FormerBookings(program.money(ledger), program).enterUnended(payOut, booking.get());
    } else if (!payOuts.isPaidByBank(payOut, () -> schedule.since(payOut))) {
      return false;
    }
    schedule.end(payOut);
    return true;
  }

  private void pay(PayOut payOut, PayOutSchedule schedule, PayOuts payOuts) throws IOException {
    Paid paid = payOuts.pay(payOut, who);
    if (!paid.outcome().isWaiting()) {
      paid.file().ifPresent(file -> log.ordered(payOut, file));
      schedule.end(payOut);
    } else if (requested.put(payOut, clock.instant()) == null) {
      log.awaitsApproval(payOut);
    }
  }

  private void refused(PayOut payOut, PayOutSchedule schedule, TallystickException reason) {
    if (Failures.isOutage(reason)) {
      throw reason;
    }
    retries.failed(payOut, reason.code());
    if (isNew(payOut, reason)) {
      log.refused(payOut, reason);
    }
    if (reason.isAnyOf(FINAL_REFUSALS)) {
      schedule.end(payOut);
    } else {
      schedule.refused(payOut, reason);
    }
  }

  private boolean isNew(PayOut payOut, TallystickException refusal) {
    return !refusal.code().equals(refusals.put(payOut, refusal.code()));
  }

  /** An order is not booked at all if its folder is already unusable. */
  private OrderNotWritten alarm(PayOut payOut, OrderNotWritten failure) {
    if (new UnwrittenFiles(program.money(ledger)).contains(payOut)) {
      files.failed(payOut, failure);
    }
    return failure;
  }

  private PayOuts payOuts(BankTables tables) {
    return new PayOuts(ledger, program, tables, folders, Booker.SERVER);
  }

  private static TallystickException nostroMissing(PayOut payOut) {
    return BankError.NOSTRO_UNKNOWN.error(
        "nostros no longer has an account in %s: load its row again, or withdraw the order"
            .formatted(payOut.currency()));
  }
}
