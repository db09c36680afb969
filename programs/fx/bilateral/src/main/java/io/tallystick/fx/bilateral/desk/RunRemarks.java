package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.OrderApprovals.Stage;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.trades.book.AffirmedSides;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeReference;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.nostro.event.order.OrderNote;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the approver of a payment run reads: each payee's total and account, and all that is not
 * routine.
 */
final class RunRemarks {
  /** Of one kind of override, so that its line fits into a note. */
  private static final int NAMES_MAX = 10;

  private final BilateralDesk desk;
  private final MemberMoney money;
  private final OrderApprovals approvals;
  private final List<Payable> payables;
  private final List<String> lines = new ArrayList<>();

  private RunRemarks(
      BilateralDesk desk, MemberMoney money, OrderApprovals approvals, List<Payable> payables) {
    this.desk = desk;
    this.money = money;
    this.approvals = approvals;
    this.payables = payables;
  }

  static List<String> of(
      BilateralDesk desk, MemberMoney money, OrderApprovals approvals, List<Payable> payables) {
    RunRemarks remarks = new RunRemarks(desk, money, approvals, payables);
    remarks.addPayees();
    remarks.addOverrides();
    return remarks.lines;
  }

  private void addPayees() {
    Nostro nostro = approvals.order(payables.get(0)).orElseThrow().nostro();
    lines.add(
        "From the nostro account %s (%s at %s):"
            .formatted(nostro.name(), nostro.account(), nostro.bic()));
    Map<String, Instruction> lastPaid = new HashMap<>();
    OrderBook.of(money)
        .placed(nostro, 0, Long.MAX_VALUE)
        .forEach(one -> lastPaid.put(one.order().payee().member(), one.order().payee()));
    Map<String, Amount> totals = new TreeMap<>();
    payables.forEach(
        one -> totals.merge(one.fixing().name().counterparty(), one.leg().open(), Amount::plus));
    totals.forEach(
        (member, total) -> {
          Instruction payee = desk.timetable().banks().instruction(member, nostro.currency());
          Instruction last = lastPaid.get(member);
          lines.add(
              "%s to %s%s.%s"
                  .formatted(
                      total.text(),
                      member,
                      OrderNote.route(payee),
                      last == null ? " No recent order went there." : ""));
          if (last != null && !last.equals(payee)) {
            lines.add(
                "Warning: changed instruction. The last order went to %s%s."
                    .formatted(member, OrderNote.route(last)));
          }
          refundsOwed(member, nostro.currency())
              .ifPresent(
                  owed ->
                      lines.add(
                          "Warning: %s has yet to refund %s that we paid on changed trades."
                              .formatted(member, owed.text())));
        });
  }

  private Optional<Amount> refundsOwed(String member, String currency) {
    return desk.settlements().of(member).fixings().stream()
        .flatMap(one -> one.leg(currency).stream())
        .filter(Leg::isRefundOwed)
        .map(Leg::open)
        .reduce(Amount::plus);
  }

  private void addOverrides() {
    add("Agreed by two people", one -> one.fixing().has(Fixing.Mark.AGREED_BY_OPERATORS));
    Set<TradeId> overridden =
        desk.book().amendments().references().stream()
            .filter(one -> AffirmedSides.isAffirmed(one.id()))
            .map(TradeReference::trade)
            .collect(Collectors.toSet());
    addByTrade(
        "With an affirmed trade",
        ours -> ours.match().filter(AffirmedSides::isAffirmed).isPresent());
    addByTrade(
        "With an overridden change", ours -> ours.match().filter(overridden::contains).isPresent());
    addByTrade("With overridden settlement terms", desk.termsRules()::isOverridden);
    add("Released despite the risk", one -> !one.fixing().releases().isEmpty());
    add(
        "Released although a changed trade is paid and not refunded",
        one -> one.fixing().releases().stream().anyMatch(release -> !release.despite().isEmpty()));
    add("Repayments", one -> one.fixing().terms().basis() == FixingEvent.Basis.REPAYMENT);
    add("Ordered again", one -> one.leg().orders().attempt() > 1);
    add("Declined, expired or left out before", one -> approvals.of(one) == Stage.DECLINED);
    add(
        "Changed since an earlier request",
        one -> approvals.of(one) == Stage.UNREQUESTED && approvals.wasRequested(one));
  }

  private void addByTrade(String kind, Predicate<TradeView> test) {
    add(
        kind,
        one ->
            desk.settlements().trades().of(one.fixing().name()).stream()
                .map(line -> desk.trade(line.trade()))
                .anyMatch(test));
  }

  private void add(String kind, Predicate<Payable> test) {
    List<Payable> some =
        payables.stream()
            .filter(test)
            .sorted(Comparator.comparingLong(one -> -one.leg().open().size()))
            .toList();
    String names =
        some.stream()
            .limit(NAMES_MAX)
            .map(one -> one.fixing().name().toString())
            .collect(Collectors.joining(", "));
    String more =
        some.size() > NAMES_MAX ? " and " + (some.size() - NAMES_MAX) + " smaller ones" : "";
    some.stream()
        .map(one -> one.leg().open())
        .reduce(Amount::plus)
        .ifPresent(total -> lines.add("%s, %s: %s%s.".formatted(kind, total.text(), names, more)));
  }
}
