package io.tallystick.fx.desk.settle;

import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.fx.desk.turn.StepResult;
import io.tallystick.fx.desk.turn.Steps;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.fx.ledger.TradeRows;
import io.tallystick.fx.trade.MatchedTrade;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rows that settle trades. Each trade has four: the final state of either side, then both legs. */
final class SettlementRows {
  /** Rows of one trade. */
  static final int OF_TRADE = 4;

  /** Most trades in one request. */
  static final int TRADES_MAX = Steps.ROWS_MAX / OF_TRADE;

  private final Ids ids = new Ids();
  private final TradeRows tradeRows = new TradeRows(ids);

  /** Attempt number of each leg whose earlier ids were burnt by refusals, by trade. */
  private final Map<TradeId, Integer> attempts = new HashMap<>();

  List<Posting> of(List<MatchedTrade> trades) {
    List<Posting> rows = new ArrayList<>(trades.size() * OF_TRADE);
    for (MatchedTrade trade : trades) {
      TradeId first = trade.first().id();
      TradeId second = trade.second().id();
      rows.add(tradeRows.ended(first, second, TradeState.SETTLED));
      rows.add(tradeRows.ended(second, first, TradeState.SETTLED));
      trade.sides().forEach(side -> rows.add(leg(side)));
    }
    return rows;
  }

  /** The payment of one side. Its {@code user_data_128} links it to the side's capture. */
  private Posting leg(Trade side) {
    String currency = side.paidCurrency();
    return Posting.of(
            ids.leg(side.id(), currency, attempts.getOrDefault(side.id(), 0)),
            Code.LEG,
            new Movement(
                Accounts.balance(side.party(), currency),
                Accounts.balance(side.counterparty(), currency),
                side.paidAmount(),
                currency))
        .with(new UserData(ids.trade(side.id()), 0, 0));
  }

  /** The side that pays in a row, or null if the row records a final state. */
  static Trade payer(MatchedTrade trade, int row) {
    return switch (row % OF_TRADE) {
      case 2 -> trade.first();
      case 3 -> trade.second();
      default -> null;
    };
  }

  /**
   * Advances the id of a final state after its last one was burnt; returns false for any other row.
   */
  boolean renewEnd(MatchedTrade trade, StepResult result) {
    int row = result.row() % OF_TRADE;
    if (row > 1 || !result.refusal().result().equals(RowResult.ID_ALREADY_FAILED)) {
      return false;
    }
    TradeId side = trade.sides().get(row).id();
    TradeId other = trade.sides().get(1 - row).id();
    tradeRows.renew(tradeRows.ended(side, other, TradeState.SETTLED));
    return true;
  }

  /** Advances the id of a leg after its last one was burnt. */
  void nextAttempt(TradeId payersTrade, RowResult refusal) {
    attempts.compute(
        payersTrade, (id, last) -> KeyedIds.nextAttempt(refusal, last == null ? 0 : last));
  }
}
