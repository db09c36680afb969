package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.trades.book.Difference;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Trade;
import java.util.stream.Collectors;

/** Describes how a counterparty's confirmation differs from our trade, for tasks and approvers. */
public final class TradeDifferences {
  private final BilateralDesk desk;

  public TradeDifferences(BilateralDesk desk) {
    this.desk = desk;
  }

  /** Names the confirmation, our trade, and each field with both values. */
  public String describe(Trade ours, NearMiss miss) {
    Trade theirs = desk.trade(miss.theirs()).trade();
    return "the confirmation %s differs from %s in %s"
        .formatted(theirs.label(), ours.label(), fields(ours, miss));
  }

  /** Each field with both values. */
  public String fields(Trade ours, NearMiss miss) {
    return miss.differences().stream()
        .map(one -> field(one, ours))
        .collect(Collectors.joining("; "));
  }

  private String field(Difference difference, Trade ours) {
    if (!difference.field().endsWith("_amount")) {
      return difference.toString();
    }
    String currency =
        difference.field().equals("base_amount")
            ? ours.terms().pair().base()
            : ours.terms().pair().quote();
    Amount unit = new Amount(currency, 0, desk.scales().of(currency));
    return new Difference(
            difference.field(),
            unit.with(Long.parseLong(difference.ours())).text(),
            unit.with(Long.parseLong(difference.theirs())).text())
        .toString();
  }
}
