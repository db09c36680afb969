package io.tallystick.nostro.reconcile;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.SplitKeys;
import io.tallystick.nostro.match.Statement;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.orderbook.OrderBook.InFlight;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.reconcile.Reconciliation.Line;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reconciles one nostro account on the day of a statement. Decisions and statements that came later
 * count at once; payments and orders of later days do not.
 */
public final class Reconciler {

  private final BankLedger bank;

  public Reconciler(BankLedger bank) {
    this.bank = bank;
  }

  /** Compares both books on a day for which the bank has sent a statement. */
  public Reconciliation on(LocalDate day) {
    return on(bank.standing(day), day, /* isLatest= */ false);
  }

  /** Compares both books on the day of the latest statement. */
  public Reconciliation latest() {
    Standing standing = bank.standing();
    LocalDate day =
        standing.books().statements().stream()
            .map(one -> one.head().closed())
            .max(Comparator.naturalOrder())
            .orElseThrow(() -> missing(" is loaded"));
    return on(standing, day, /* isLatest= */ true);
  }

  /**
   * Minor units entered manually after the last statement was loaded, and that the bank has not
   * reported. No reconciliation includes them yet.
   */
  public long typedSince() {
    Standing standing = bank.standing();
    long atNs =
        standing.books().statements().stream().mapToLong(Statement::recordedNs).max().orElse(0);
    return standing.typed().stream()
        .filter(typed -> standing.answersForAll() && typed.timestampNs() > atNs)
        .mapToLong(Typed::amount)
        .sum();
  }

  private Reconciliation on(Standing standing, LocalDate day, boolean isLatest) {
    StatementPeriod period =
        StatementPeriod.until(day, standing.books(), bank.nostro())
            .orElseThrow(() -> missing(" closes on " + day));
    List<Line> onlyBank = new ArrayList<>();
    List<Line> onlyLedger = new ArrayList<>();
    List<Line> inDoubt = new ArrayList<>();
    for (Finding finding : standing.findings()) {
      OpenItem item = finding.item();
      Line line = new Line(item.name(), item.what(), item.amount());
      boolean isDue = isLatest || !item.day().isAfter(day);
      switch (item.kind()) {
        case UNIDENTIFIED, HELD_LINE ->
            addIf(period.isStatedByThen(finding.payment().orElseThrow()), onlyBank, line);
        case GAP -> addIf(isDue, onlyBank, line);
        case UNCONFIRMED ->
            addIf(
                isDue,
                finding.payment().orElseThrow().place().isAttributed() ? onlyLedger : inDoubt,
                line);
        case OVERDUE -> addIf(isLatest, inDoubt, line);
        case CONFLICT, INCOMPLETE ->
            addIf(
                isDue,
                finding.statement().isPresent() && item.amount() != 0 ? onlyBank : inDoubt,
                line);
        // These have lines of their own, or wait for the next statement.
        case ORDER, DIFFERENCE, HELD_NOTICE, UNAPPLIED, OVERDUE_PAY_IN -> {}
      }
    }
    onlyLedger.addAll(unreported(standing, day));
    List<BankPayment> inOpeningBalance =
        period.gapsBefore().flatMap(gap -> withParts(standing, gap)).toList();
    long closing = period.closing();
    long explained = Reconciliation.sum(onlyBank) - Reconciliation.sum(onlyLedger);
    return new Reconciliation(
        bank.nostro().name(),
        bank.nostro().currency(),
        day,
        period.opening(),
        closing,
        closing - explained - standing.difference(),
        lines(
            standing,
            one ->
                one.place().isAttributed() && period.has(one) && !inOpeningBalance.contains(one)),
        onlyBank,
        onlyLedger,
        inDoubt,
        lines(
            standing,
            one -> one.placement().isForward() && (isLatest || !one.reported().isAfter(day))),
        swept(standing, period));
  }

  private long swept(Standing standing, StatementPeriod period) {
    return bank.account().sweptAt(bank.register().atNs())
        + standing.books().payments().stream()
            .filter(one -> one.place() == Place.SWEEP && !one.placement().isForward())
            .filter(one -> !period.isStatedByThen(one))
            .mapToLong(BankPayment::amount)
            .sum();
  }

  private List<Line> lines(Standing standing, Predicate<BankPayment> which) {
    return standing.books().payments().stream()
        .filter(which)
        .map(one -> new Line(bank.name(one), Findings.describe(one), one.amount()))
        .toList();
  }

  private static void addIf(boolean condition, List<Line> lines, Line line) {
    if (condition) {
      lines.add(line);
    }
  }

  /** A payment, and those into which operators have split it. */
  private Stream<BankPayment> withParts(Standing standing, BankPayment payment) {
    SplitKeys keys = SplitKeys.of(bank.nostro().name(), bank.name(payment));
    Stream<BankPayment> parts =
        Stream.of(keys.part(), keys.rest())
            .flatMap(key -> standing.books().payment(key).stream())
            .flatMap(part -> withParts(standing, part));
    return Stream.concat(Stream.of(payment), parts);
  }

  /** Orders and manual entries from before the day's statement that the bank has not booked. */
  private List<Line> unreported(Standing standing, LocalDate day) {
    long atNs =
        standing.books().statements().stream()
            .filter(one -> !one.head().closed().isAfter(day))
            .mapToLong(Statement::recordedNs)
            .max()
            .orElseThrow();
    Set<OrderName> due = standing.orders().isEmpty() ? Set.of() : dueBy(day, atNs);
    List<Line> lines = new ArrayList<>();
    for (InFlight order : standing.orders()) {
      OrderName name = order.order().name();
      boolean isItem =
          standing.findings().stream()
              .anyMatch(one -> one.item().name().equals(name.instruction()));
      Line line = new Line(isItem ? name.instruction() : "", order.what(), order.amount());
      addIf(order.isOpenItem() || due.contains(name), lines, line);
    }
    for (Typed typed : standing.typed()) {
      String what =
          typed.kind().equals(Typed.DRAW)
              ? "collateral drawn, not transferred by the bank"
              : "manual pay-in, not reported";
      Line line =
          new Line("", what + ": " + typed.member() + ' ' + typed.reference(), typed.amount());
      addIf(standing.answersForAll() && typed.timestampNs() <= atNs, lines, line);
    }
    return lines;
  }

  /** The orders that were in flight at a time, without those that state a later day. */
  private Set<OrderName> dueBy(LocalDate day, long atNs) {
    List<Placed> inFlight = bank.inFlight(atNs).stream().map(InFlight::order).toList();
    Set<OrderName> later = bank.orders().datedAfter(day, inFlight);
    return inFlight.stream()
        .map(Placed::name)
        .filter(name -> !later.contains(name))
        .collect(Collectors.toSet());
  }

  private TallystickException missing(String what) {
    return BankError.STATEMENT_MISSING.error(
        "no statement of " + bank.nostro().name() + what + ": load it with bank import FILE");
  }
}
