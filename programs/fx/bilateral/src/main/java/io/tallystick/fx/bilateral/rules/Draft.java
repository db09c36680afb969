package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.currency.MinorUnits;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Confirmed trades, or their differences, that will be fixed together.
 *
 * @param dueAt when they are due to be fixed
 * @param isSettledHere false if the desk only shows the net: see {@link Timetable#settles}
 */
public record Draft(
    String counterparty,
    String series,
    FixingEvent.Basis basis,
    LocalDate valueDate,
    Instant dueAt,
    boolean isSettledHere,
    List<Line> lines) {
  /**
   * @param sign 1 to include our trade, -1 to take it out again
   * @param currency the only leg that is meant; empty for both
   */
  public record Line(Trade trade, int sign, String currency) {
    /** Both legs. */
    public Line(Trade trade, int sign) {
      this(trade, sign, "");
    }

    /** Of its legs, the received one first. */
    public List<String> currencies() {
      return currency.isEmpty()
          ? List.of(trade.receivedCurrency(), trade.paidCurrency())
          : List.of(currency);
    }

    /** The amounts that it adds, in the same order. */
    public List<Amount> amounts(Scales scales) {
      return currencies().stream()
          .map(
              one ->
                  new Amount(
                      one,
                      sign
                          * (one.equals(trade.paidCurrency())
                              ? -trade.paidAmount()
                              : trade.receivedAmount()),
                      scales.of(one)))
          .toList();
    }
  }

  /** See {@link Exposures}. A gross trade is a deal of its own until it is fixed. */
  String deal() {
    return basis == FixingEvent.Basis.NET ? series : series + '/' + valueDate;
  }

  /** The nets, by currency. */
  public List<Amount> amounts(Scales scales) {
    Map<String, Amount> nets = new TreeMap<>();
    for (Line line : lines) {
      for (Amount amount : line.amounts(scales)) {
        nets.merge(
            amount.currency(),
            amount,
            (one, other) -> one.with(MinorUnits.add(one.minor(), other.minor())));
      }
    }
    return List.copyOf(nets.values());
  }
}
