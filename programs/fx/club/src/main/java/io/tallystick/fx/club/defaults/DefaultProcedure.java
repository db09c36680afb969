package io.tallystick.fx.club.defaults;

import static io.tallystick.fx.club.defaults.DefaultContext.refused;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.club.event.defaults.DefaultRows;
import io.tallystick.fx.club.event.defaults.LossSharingOrdered;
import io.tallystick.fx.club.event.defaults.OrdersCounted;
import io.tallystick.fx.club.event.defaults.ReinstatementOrdered;
import io.tallystick.fx.club.event.defaults.WriteOffOrdered;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.booking.Admission;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.event.standing.NumberedOrder;
import io.tallystick.program.event.standing.OrderEnded;
import io.tallystick.program.event.standing.StandingChanged;
import io.tallystick.program.event.standing.SuspensionOrdered;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Suspension, cover, loss sharing, recovery and reinstatement. Not thread-safe.
 *
 * <p>An order has two stages, so that its approval never depends on a step number. A transfer of 0
 * states it and is approved. Any desk then checks it again and carries it out in a step, or lets it
 * lapse.
 */
public final class DefaultProcedure {
  private final DefaultContext desk;
  private final DefaultBook book;

  private final LossShares shares;
  private final OrderRules orders;
  private final CloseRules closes;
  private final PayOutRules payOuts;

  private Consumer<Ended> listener = this::warnOfLapse;

  /**
   * An approved order that this desk has dealt with.
   *
   * @param refusal why it lapsed; empty if it was carried out
   */
  public record Ended(DefaultOrder order, Optional<TallystickException> refusal) {
    /** For operators; empty if it was carried out. */
    public Optional<String> lapse() {
      return refusal.map(
          cause ->
              "\"%s\" was approved, but is not carried out: %s: %s"
                  .formatted(order.note(), cause.code(), cause.getMessage()));
    }
  }

  public DefaultProcedure(DefaultContext desk, PastTrades past, Supplier<PayOutRules.Needs> needs) {
    this.desk = desk;
    this.book = desk.book();

    this.shares = new LossShares(desk, past);
    this.orders = new OrderRules(desk, shares);
    this.closes = new CloseRules(desk);
    this.payOuts = new PayOutRules(desk, needs);
  }

  /** Read-only. */
  public DefaultBook book() {
    return book;
  }

  /** The latest value date whose close has run, even if a short bank keeps it open. */
  public Optional<LocalDate> lastEnded() {
    return desk.lastEnded();
  }

  public PayOutRules payOuts() {
    return payOuts;
  }

  public DefaultStatus status() {
    return new DefaultStatus(desk, payOuts, orders);
  }

  /** The money that an order would move now; throws its refusal. Books nothing. */
  public List<Movement> preview(DefaultOrder order) {
    return orders.entries(order).movements();
  }

  /** The minor units of a bank's loss that each member would bear now. */
  public SortedMap<String, Long> shares(String bank, long loss) {
    return shares.of(bank, loss);
  }

  private void warnOfLapse(Ended ended) {
    ended.lapse().ifPresent(text -> desk.ledger().warn("order_lapsed: " + text));
  }

  /** Replaces the receiver of the orders that this desk ends. The first one warns of lapses. */
  public void onEnd(Consumer<Ended> receiver) {
    listener = receiver;
  }

  /**
   * Stops a bank's trades from settling, and turns its short positions into debts.
   *
   * @param reference the operator's, for the note; may be empty
   */
  public PaymentOutcome suspend(String bank, String reference) {
    List<Ended> ended = begin(bank);
    return book.isSuspended(bank)
        ? repeated(ended, order -> order instanceof SuspensionOrdered && order.bank().equals(bank))
        : request(new SuspensionOrdered(bank, serial(bank, reference)));
  }

  /** Ends a suspension; fails with {@code debt_unpaid}. The reference is as in {@link #suspend}. */
  public PaymentOutcome reinstate(String bank, String reference) {
    List<Ended> ended = begin(bank);
    return !book.isSuspended(bank) && book.nextOrder(bank) > 1
        ? repeated(
            ended, order -> order instanceof ReinstatementOrdered && order.bank().equals(bank))
        : request(new ReinstatementOrdered(bank, serial(bank, reference)));
  }

  /** Shares a suspended bank's debt in a currency. The reference is as in {@link #suspend}. */
  public PaymentOutcome shareLoss(String bank, String currency, String reference) {
    Admission.checkCurrency(desk.tables(), currency);
    List<Ended> ended = begin(bank);
    long debt = -desk.balances().posted().of(bank).balance(currency);
    return debt <= 0 && !book.claims(bank, currency).isEmpty()
        ? repeated(ended, order -> order instanceof LossSharingOrdered && order.bank().equals(bank))
        : request(
            new LossSharingOrdered(
                bank, currency, desk.units(debt, currency), serial(bank, reference)),
            Unsold.of(desk, bank)
                .warning(bank, "%s still has %s, which a cover could sell to reduce the loss."));
  }

  /**
   * Ends the claims to a shared loss in a currency. The reference is as in {@link #suspend}.
   *
   * @param leavesBalances whether the bank may keep its unsold long balances
   */
  public PaymentOutcome writeOff(
      String bank, String currency, boolean leavesBalances, String reference) {
    Admission.checkCurrency(desk.tables(), currency);
    List<Ended> ended = begin(bank);
    long open = book.unrecovered(bank, currency);
    Unsold unsold = Unsold.of(desk, bank);
    return open == 0 && book.claims(bank, currency).stream().anyMatch(one -> one.writtenOff() > 0)
        ? repeated(ended, order -> order instanceof WriteOffOrdered && order.bank().equals(bank))
        : request(
            new WriteOffOrdered(
                bank,
                currency,
                desk.units(open, currency),
                leavesBalances ? unsold.all() : new TreeMap<>(),
                serial(bank, reference)),
            unsold.warning(
                bank, "%s keeps %s, which a cover could sell for the members who bear its loss."));
  }

  /** Sells a suspended bank's long balance for the currency that it owes. */
  public PaymentOutcome cover(String bank, Offer offer) {
    CoverOrdered cover = offer.order(desk, bank);
    List<Ended> ended = begin(bank);
    Optional<Event> end = endOf(cover);
    if (end.isEmpty()) {
      return request(cover, EqualCovers.warn(offer.checkRate(desk), desk.ledger(), cover));
    }
    if (!end.get().equals(OrderEnded.done(cover))) {
      throw referenceUsed(end.get().note());
    }
    return repeated(ended, cover::equals);
  }

  private List<Ended> begin(String bank) {
    desk.balances().tables().requireMember(bank);
    desk.history().catchUp();
    return advance();
  }

  private NumberedOrder.Serial serial(String bank, String reference) {
    return new NumberedOrder.Serial(book.nextOrder(bank), reference);
  }

  private static PaymentOutcome repeated(List<Ended> ended, Predicate<DefaultOrder> isMeant) {
    return ended.stream().anyMatch(one -> one.refusal.isEmpty() && isMeant.test(one.order))
        ? PaymentOutcome.DONE
        : PaymentOutcome.DONE_BEFORE;
  }

  private PaymentOutcome request(DefaultOrder order) {
    return request(order, Evidence.NONE);
  }

  private PaymentOutcome request(DefaultOrder order, Evidence evidence) {
    // Refused before a second person is asked.
    orders.entries(order);
    List<Posting> rows = new ArrayList<>(DefaultRows.request(order));
    if (order instanceof LossSharingOrdered loss) {
      rows.addAll(shares.shown(loss));
    }
    RowResult result = ChainResult.of(desk.history().submit(evidence.on(Ops.chain(rows)))).result();
    // The same order may wait with the shares or the table's rate of an earlier time.
    if (result.isWaiting()
        || (result.isTakenOtherwise()
            && desk.ledger().awaitingApproval().stream()
                .anyMatch(row -> DefaultEvents.order(row).equals(Optional.of(order))))) {
      return PaymentOutcome.WAITING;
    }
    if (result.isTakenOtherwise()) {
      throw referenceUsed("the same step with other terms");
    }
    if (!result.isSettled()) {
      throw Refusals.error("order", result);
    }
    desk.history().catchUp();
    advance();
    Event end = endOf(order).orElseThrow();
    if (!end.equals(OrderEnded.done(order))) {
      throw refused(
          DeskError.ORDER_LAPSED.code(),
          "balances changed during the command (" + end.note() + "): try again");
    }
    return PaymentOutcome.DONE;
  }

  private Optional<Event> endOf(DefaultOrder order) {
    return desk.ledger().find(DefaultRows.endId(order.key())).map(DefaultEvents::ofBook);
  }

  private static TallystickException referenceUsed(String use) {
    return ProgramError.REFERENCE_USED.error(
        "this reference is taken (" + use + "): use a new one");
  }

  /**
   * Carries out approved orders, returns what was recovered, and clears banks that have paid. Reads
   * nothing while there is no default.
   */
  public List<Ended> advance() {
    List<Ended> ended = new ArrayList<>();
    followBalances();
    while (!book.approved().isEmpty()) {
      end(book.approved().get(0)).ifPresent(ended::add);
      followBalances();
    }
    ended.forEach(listener);
    return ended;
  }

  /** Empty if another desk ended the order first. */
  private Optional<Ended> end(DefaultOrder order) {
    try {
      return end(order, () -> orders.entries(order).record(OrderEnded.done(order)))
          ? Optional.of(new Ended(order, Optional.empty()))
          : Optional.empty();
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.UNPROCESSABLE) {
        throw e;
      }
      return end(order, () -> new Entries().record(OrderEnded.lapsed(order, e.code())))
          ? Optional.of(new Ended(order, Optional.of(e)))
          : Optional.empty();
    }
  }

  private boolean end(DefaultOrder order, Supplier<Entries> plan) {
    return desk.take(
        "order on " + order.bank(),
        () -> {
          if (!book.approved().contains(order)) {
            return new Entries();
          }
          return order instanceof CoverOrdered
              ? plan.get()
              : plan.get()
                  .record(new OrdersCounted(order.bank(), book.nextOrder(order.bank()) + 1));
        });
  }

  private void followBalances() {
    if (book.defaulters().isEmpty()
        && book.overdue().isEmpty()
        && book.allottedCurrencies().isEmpty()) {
      return;
    }
    try {
      // A recovery may reach a bank that has defaulted in turn, and has to pass it on.
      boolean hasMoved = true;
      while (hasMoved) {
        hasMoved = desk.take("recovery", this::recoveries);
      }
    } catch (TallystickException e) {
      // A full account must not stop the settlement or close that follows.
      if (!e.is(ProgramError.TRANSFER_REFUSED)) {
        throw e;
      }
      desk.ledger().warn(e.getMessage());
    }
  }

  private Entries recoveries() {
    Positions positions = desk.balances().available();
    Entries entries = orders.recoveries(positions);
    desk.members().stream()
        .filter(bank -> book.defaulters().contains(bank) || book.overdue().contains(bank))
        .filter(bank -> !book.isSuspended(bank) && !desk.isShort(positions, bank))
        .forEach(bank -> entries.record(StandingChanged.cleared(bank)));
    return payOuts.release(entries);
  }

  /**
   * Records the banks whose pay-in has become overdue, so that the payment queue stops them too.
   */
  public void recordArrears() {
    desk.take("arrears", () -> new Arrears(desk).unrecorded());
  }

  /**
   * The part of a close that follows its last settlement: collects loss shares, and records the
   * banks that are short.
   */
  public List<Shortfall> close(LocalDate valueDate) {
    desk.take("collection of loss shares", () -> closes.collection(valueDate));
    followBalances();
    List<Shortfall> shortfalls = new ArrayList<>();
    desk.take(
        "short banks of " + valueDate,
        () -> {
          shortfalls.clear();
          // Another desk may have closed the date meanwhile.
          if (desk.history().turns().open().contains(valueDate)) {
            shortfalls.addAll(closes.shortfalls(valueDate));
          }
          return closes.record(valueDate, shortfalls);
        });
    return shortfalls;
  }

  /** The short positions that a close of an open value date would find now. */
  public List<Shortfall> shortfalls(LocalDate valueDate) {
    return closes.shortfalls(valueDate);
  }

  /** The value date on which a member's short position is due. */
  public LocalDate shortSince(String member) {
    return book.shortDays(member).stream()
        .filter(day -> book.isSuspended(member) || book.held().contains(day))
        .findFirst()
        .or(() -> desk.runningDays().findFirst())
        .orElseGet(desk.today());
  }
}
