package io.tallystick.fx.history;

import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.trade.SharedValues;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeNote;
import io.tallystick.program.ledger.Settled;
import java.util.Optional;

/**
 * A transfer of the {@link History} with the trade that it captures. Desks that share a tail parse
 * each trade once, and their books share the object.
 */
record HistoryRow(Settled transfer, Optional<Trade> trade) {
  static HistoryRow of(Settled transfer, SharedValues shared) {
    boolean isTrade = transfer.code() == Code.TRADE || transfer.code() == Code.REPLACEMENT;
    return new HistoryRow(
        transfer,
        isTrade ? Optional.of(TradeNote.read(transfer.note(), shared)) : Optional.empty());
  }

  long timestampNs() {
    return transfer.timestampNs();
  }
}
