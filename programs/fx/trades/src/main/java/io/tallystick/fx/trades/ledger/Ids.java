package io.tallystick.fx.trades.ledger;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;

/**
 * Ids of transfers: the first 16 bytes of the SHA-256 of {@code fx:} and a key that describes the
 * transfer.
 */
public final class Ids {
  private final KeyedIds ids = new KeyedIds("fx:");

  /** The id of a key such as {@code turn/7}. */
  public Id of(String key) {
    return ids.of(key);
  }

  /** The first 128 bits of SHA-256 over a text. */
  public Id digest(String text) {
    return ids.digest(text);
  }

  /** The capture of a trade, first attempt. Other transfers refer to the trade by this id. */
  public Id trade(TradeId trade) {
    return trade(trade, 0);
  }

  /** The capture of a trade. Refusals burn attempts, from 0. */
  public Id trade(TradeId trade, int attempt) {
    return attempt("trade/" + trade, attempt);
  }

  /** The id of an attempt at a key, from 0. The first attempt has the key's own id. */
  public Id attempt(String key, int attempt) {
    return of(attempt == 0 ? key : key + '/' + attempt);
  }

  /** The payment of a trade's leg. Refusals burn attempts, from 0. */
  public Id leg(TradeId trade, String currency, int attempt) {
    return of("leg/" + trade + '/' + currency + '/' + attempt);
  }

  /** The copy of the desk's snapshot with a number, from 1. */
  public Id snapshot(int number) {
    return of("snapshot/" + number);
  }
}
