package io.tallystick.fx.club.settle;

import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.event.trade.TradeRows;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Rows that settle trades. Each trade has four: the final state of either side, then both legs.
 *
 * <p>The ledger checks rows in sequence, so within a set a bank may have to pay before it has
 * received. The chain then begins with an advance from the bank's {@linkplain Accounts#line line}
 * and ends with its return, which the ledger refuses unless the set is covered.
 */
final class SettlementRows {
  private static final int OF_TRADE = 4;
  private static final int OF_ADVANCE = 2;

  /** Most trades in one chain without advances. */
  static final int TRADES_MAX = Steps.ROWS_MAX / OF_TRADE;

  /**
   * A row and what it belongs to.
   *
   * @param side whose final state or leg it is; of an advance, the first side that needs it
   */
  record Row(Posting posting, MatchedTrade trade, Trade side) {}

  /** Minor units by which an account would be overdrawn at its lowest point. */
  private record Advance(MatchedTrade trade, Trade side, long amount) {}

  private final Ids ids = new Ids();
  private final TradeRows tradeRows = new TradeRows();

  /** Attempt number of each leg whose earlier ids were burnt by refusals, by trade. */
  private final Map<TradeId, Integer> attempts = new HashMap<>();

  /** The same for advances. */
  private final Map<TradeId, Integer> advanceAttempts = new HashMap<>();

  /** Most trades in a chain in which every paying account may need an advance. */
  static int setMax(Positions positions) {
    return Math.max(
        Steps.ROWS_MAX / (OF_TRADE + 2 * OF_ADVANCE),
        (Steps.ROWS_MAX - OF_ADVANCE * positions.accounts()) / OF_TRADE);
  }

  /**
   * The rows of a chain.
   *
   * @param positions balances before the chain, which are updated to those after it
   */
  List<Row> of(List<MatchedTrade> trades, Positions positions) {
    List<Row> ofTrades = new ArrayList<>(trades.size() * OF_TRADE);
    Map<String, Advance> advances = new LinkedHashMap<>();
    for (MatchedTrade trade : trades) {
      ofTrades.add(end(trade, trade.first(), trade.second()));
      ofTrades.add(end(trade, trade.second(), trade.first()));
      positions.settle(trade);
      for (Trade side : trade.sides()) {
        Posting leg = leg(side);
        ofTrades.add(new Row(leg, trade, side));
        long payable = positions.of(side.party()).payable(side.paidCurrency());
        if (payable < 0) {
          advances.merge(
              leg.movement().debit(),
              new Advance(trade, side, -payable),
              (first, next) ->
                  new Advance(first.trade, first.side, Math.max(first.amount, next.amount)));
        }
      }
    }
    List<Row> rows = new ArrayList<>();
    advances.values().forEach(advance -> rows.add(advance(advance, /* isReturn= */ false)));
    rows.addAll(ofTrades);
    advances.values().forEach(advance -> rows.add(advance(advance, /* isReturn= */ true)));
    return rows;
  }

  private Row end(MatchedTrade trade, Trade side, Trade other) {
    return new Row(tradeRows.ended(side.id(), other.id(), TradeState.SETTLED), trade, side);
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

  /** Its id follows from a trade of the chain, which settles only once. */
  private Row advance(Advance advance, boolean isReturn) {
    Trade side = advance.side;
    String currency = side.paidCurrency();
    Movement granted =
        new Movement(
            Accounts.line(side.party(), currency),
            Accounts.balance(side.party(), currency),
            advance.amount,
            currency);
    String key = side.id() + "/" + advanceAttempts.getOrDefault(side.id(), 0);
    Posting posting =
        isReturn
            ? Posting.of(ids.of("advance-back/" + key), Code.ADVANCE, granted.back())
            : Posting.of(ids.of("advance/" + key), Code.ADVANCE, granted);
    return new Row(posting, advance.trade, side);
  }

  /** Advances the id of a row after its last one was burnt. */
  void renew(Row row, RowResult refusal) {
    if (row.posting.code() == Code.END) {
      tradeRows.renew(row.posting);
    } else {
      (row.posting.code() == Code.LEG ? attempts : advanceAttempts)
          .compute(
              row.side.id(), (id, last) -> KeyedIds.nextAttempt(refusal, last == null ? 0 : last));
    }
  }
}
