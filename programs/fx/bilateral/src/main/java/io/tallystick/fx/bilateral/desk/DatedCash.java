package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.OrderSteps.Payable;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.PaymentRules;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.MinorUnits;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps back the cash that earlier value dates need. It counts on no expected receipt, and is valid
 * until the book changes. An order does not change what is kept back from its own value date.
 */
public final class DatedCash {
  private final BilateralDesk desk;
  private final PaymentRules rules;
  private final Lazy<OrderApprovals> approvals;
  private final Map<Map.Entry<String, LocalDate>, Long> reserved = new HashMap<>();

  public DatedCash(BilateralDesk desk, MemberMoney money) {
    this.desk = desk;
    this.rules = desk.paymentRules();
    this.approvals = new Lazy<>(() -> new OrderApprovals(desk, money));
  }

  /** Minor units that the payable's order has to leave in the nostro account. */
  public long reservedBefore(Payable payable) {
    return reserved.computeIfAbsent(
        Map.entry(payable.leg().currency(), payable.fixing().valueDate()),
        key -> sum(key.getKey(), key.getValue()));
  }

  /**
   * Present if the nostro account cannot cover the payable's order.
   *
   * @param cash minor units, after the orders under way
   */
  public Optional<Wait> shortage(Payable payable, Nostro nostro, long cash) {
    Amount open = payable.leg().open();
    long earlier = reservedBefore(payable);
    long lacking = open.size() + earlier - nostro.creditLine() - cash;
    if (lacking <= 0) {
      return Optional.empty();
    }
    String cause =
        earlier == 0 ? "" : ", since earlier value dates need " + open.with(earlier).text();
    return Optional.of(
        new Wait(
            Wait.Reason.NOSTRO_SHORT,
            "the nostro account %s lacks %s%s: fund it, or import its latest statement"
                .formatted(nostro.name(), open.with(lacking).text(), cause)));
  }

  private long sum(String currency, LocalDate valueDate) {
    Stream<Amount> fixed =
        desk.settlements()
            .fixings()
            .filter(one -> one.valueDate().isBefore(valueDate))
            .flatMap(
                one ->
                    one
                        .leg(currency)
                        .filter(
                            leg ->
                                leg.isPayable() && leg.isOpen() && needsCash(new Payable(one, leg)))
                        .stream())
            .map(Leg::open);
    // Finding drafts reads every trade, and those of past dates are fixed before any order.
    boolean isAhead =
        desk.clock().instant().isBefore(desk.timetable().beginning(currency, valueDate));
    Stream<Amount> unfixed =
        (isAhead ? rules.drafts() : List.<Draft>of())
            .stream()
                .filter(
                    one ->
                        one.valueDate().isBefore(valueDate)
                            && rules.stop(one.counterparty()).isEmpty())
                .flatMap(one -> one.amounts(desk.scales()).stream())
                .filter(one -> one.currency().equals(currency) && one.minor() < 0);
    return Stream.concat(fixed, unfixed).map(Amount::size).reduce(0L, MinorUnits::add);
  }

  /** One disputed payment must not keep its cash from all later ones for ever. */
  private boolean needsCash(Payable payable) {
    Fixing fixing = payable.fixing();
    if (desk.timetable()
        .tables()
        .cutOffs()
        .get(payable.leg().currency())
        .isOver(fixing.valueDate(), desk.clock().instant())) {
      return rules.beforeRequest(fixing, payable.leg()).isEmpty()
          && rules.atBooking(fixing).isEmpty()
          && approvals.get().order(payable).isPresent()
          && approvals.get().of(payable) != OrderApprovals.Stage.DECLINED;
    }
    return rules.stop(fixing.name().counterparty()).isEmpty();
  }
}
