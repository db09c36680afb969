package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.booking.Arrival;
import io.tallystick.fx.trades.booking.CapturePolicy;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.history.Turns;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;

/** A bank's own desk takes that bank's trades, however late: they are owed all the same. */
record BilateralCapture(String ownBank) implements CapturePolicy {
  @Override
  public boolean check(Trade trade, Arrival arrival, TradeBook book) {
    if (!trade.party().equals(ownBank) && !trade.counterparty().equals(ownBank)) {
      throw DeskError.TRADE_NOT_OURS.field(
          "counterparty",
          trade.counterparty(),
          "this is the desk of " + ownBank + ", which has to be a party to each trade");
    }
    if (trade
        .replaces()
        .flatMap(book::find)
        .filter(old -> !old.counterparty().equals(trade.counterparty()))
        .isPresent()) {
      throw TradeError.COUNTERPARTY_CHANGED.field(
          "counterparty",
          trade.counterparty(),
          "an amendment keeps the counterparty: cancel the trade, and capture a new one");
    }
    return false;
  }

  /**
   * A side without its terms would seem to agree with our tables, and be paid. Our new trade has
   * its mark in its own row. An amendment without terms withdraws earlier ones.
   */
  @Override
  public List<Posting> records(TradeMessage message, TradeId side) {
    boolean hasTheirTerms =
        !message.bank().equals(ownBank) && !message.settlement().equals(SettlementTerms.UNSTATED);
    return message.action() == Action.AMEND || (message.isNew() && hasTheirTerms)
        ? List.of(TermsSteps.recordOf(message, side))
        : List.of();
  }

  @Override
  public Set<LocalDate> refusedDates(Turns turns) {
    return Set.of();
  }

  @Override
  public TradeRoom shares(TradeRoom room) {
    return room.withoutShareOf(ownBank);
  }
}
