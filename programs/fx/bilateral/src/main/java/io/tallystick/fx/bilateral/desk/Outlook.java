package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.OrderApprovals.Stage;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.CashLadder;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.Funds;
import io.tallystick.fx.bilateral.rules.Payment;
import io.tallystick.fx.bilateral.rules.Payment.Status;
import io.tallystick.fx.bilateral.rules.PaymentProjection;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.MinorUnits;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the book, the approvals and the nostro accounts once, for the {@link PaymentProjection} and
 * the {@link CashLadder}. It is valid until one of them changes.
 */
public final class Outlook {
  private final BilateralDesk desk;
  private final Timetable timetable;
  private final Instant now;
  private final PaymentRules rules;
  private final OrderApprovals approvals;
  private final PaymentProjection projection;

  public Outlook(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.timetable = desk.timetable();
    this.rules = desk.paymentRules();
    this.now = rules.now();
    this.approvals = new OrderApprovals(desk, money);
    Map<String, Funds> funds = new TreeMap<>();
    for (String currency : timetable.tables().instalments().keySet()) {
      timetable.nostro(currency).ifPresent(nostro -> funds.put(currency, funds(nostro, money)));
    }
    this.projection =
        rules.project(desk.orders().open().stream().map(this::payment).toList(), funds);
  }

  public PaymentRules rules() {
    return rules;
  }

  public OrderApprovals approvals() {
    return approvals;
  }

  public PaymentProjection projection() {
    return projection;
  }

  /** False for a payable that has opened since. */
  public boolean has(Payable payable) {
    return of(payable) != null;
  }

  public PaymentProjection.Outcome of(Payable payable) {
    return projection.of(payable.fixing(), payable.leg());
  }

  private Funds funds(Nostro nostro, MemberMoney money) {
    String currency = nostro.currency();
    LocalDate first = timetable.firstDate(currency, now);
    SortedMap<LocalDate, Long> ahead = new TreeMap<>();
    desk.settlements()
        .fixings()
        .filter(one -> one.valueDate().isAfter(first))
        .forEach(
            one ->
                one.leg(currency)
                    .map(leg -> leg.orders().total())
                    .filter(total -> total > 0)
                    .ifPresent(
                        total ->
                            ahead.merge(
                                timetable.paymentDate(currency, one.valueDate(), now),
                                total,
                                MinorUnits::add)));
    NostroFunds account = new NostroFunds(money);
    Amount cash =
        new Amount(currency, account.cash(nostro, timetable.banks()), desk.scales().of(currency));
    return new Funds(
        nostro.name(),
        cash,
        nostro.creditLine(),
        first,
        ahead,
        account.announced(nostro, timetable.banks()));
  }

  private Payment payment(Payable payable) {
    return Payment.of(
        payable.fixing(),
        payable.leg().open(),
        timetable,
        now,
        status(payable),
        approvals.shortfall(payable));
  }

  /** One disputed payment must not keep its cash from all later ones for ever. */
  private Status status(Payable payable) {
    Fixing fixing = payable.fixing();
    String currency = payable.leg().currency();
    if (rules.stop(fixing.name().counterparty()).isPresent()) {
      return Status.PARKED;
    }
    Stage stage = approvals.of(payable);
    boolean isLate = timetable.tables().cutOffs().get(currency).isOver(fixing.valueDate(), now);
    if (rules.beforeRequest(fixing, payable.leg()).isPresent()
        || approvals.order(payable).isEmpty()
        || stage == Stage.DECLINED) {
      return isLate ? Status.PARKED : Status.UNCERTAIN;
    }
    if (isLate && rules.atBooking(fixing).isPresent()) {
      return Status.PARKED;
    }
    return stage == Stage.APPROVED && rules.untilLeaving(fixing, currency).isEmpty()
        ? Status.READY
        : Status.COMING;
  }

  /** By currency and date. */
  public List<CashLadder.Rung> ladders() {
    List<Map.Entry<LocalDate, Amount>> receipts = new ArrayList<>();
    desk.settlements()
        .fixings()
        .forEach(
            fixing ->
                fixing.legs().stream()
                    .filter(leg -> isExpected(fixing, leg))
                    .forEach(leg -> receipts.add(Map.entry(fixing.valueDate(), leg.open()))));
    for (Draft draft : rules.drafts()) {
      draft.amounts(desk.scales()).stream()
          .filter(one -> one.minor() > 0)
          .forEach(one -> receipts.add(Map.entry(draft.valueDate(), one)));
    }
    List<Map.Entry<LocalDate, Amount>> payables =
        projection.outcomes().stream()
            .map(one -> Map.entry(one.payment().times().date(), one.payment().amount()))
            .toList();
    List<Map.Entry<LocalDate, Amount>> unconfirmed =
        desk.fixingRules()
            .unconfirmed()
            .map(
                ours ->
                    Map.entry(
                        ours.terms().valueDate(),
                        new Draft.Line(ours, 1, ours.paidCurrency()).amounts(desk.scales()).get(0)))
            .toList();
    List<CashLadder.Rung> rungs = new ArrayList<>();
    projection
        .funds()
        .forEach(
            (currency, funds) ->
                rungs.addAll(
                    CashLadder.of(
                        funds,
                        Stream.iterate(funds.firstDate(), day -> timetable.dayAfter(currency, day))
                            .limit(CashLadder.DAYS)
                            .toList(),
                        new CashLadder.Flows(
                            byDate(payables, currency),
                            byDate(unconfirmed, currency),
                            byDate(receipts, currency)))));
    return rungs;
  }

  /** A refund, a claim and an overdue amount have no date on which treasury can count. */
  private boolean isExpected(Fixing fixing, Leg leg) {
    return !leg.isPayable()
        && !leg.isClaim()
        && !leg.offset().isRefund()
        && !SettlementRisk.isOverdue(fixing, leg, timetable, now);
  }

  private Map<LocalDate, Long> byDate(List<Map.Entry<LocalDate, Amount>> flows, String currency) {
    Map<LocalDate, Long> sums = new HashMap<>();
    flows.stream()
        .filter(one -> one.getValue().currency().equals(currency))
        .forEach(
            one ->
                sums.merge(
                    timetable.paymentDate(currency, one.getKey(), now),
                    one.getValue().size(),
                    MinorUnits::add));
    return sums;
  }
}
