package io.tallystick.fx.desk.settle;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.desk.position.Positions;
import io.tallystick.fx.risk.Exposure;
import io.tallystick.fx.risk.Room;
import io.tallystick.fx.trade.MatchedTrade;
import io.tallystick.fx.trade.Trade;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Matched trades, oldest first. Selects those that can settle in sequence, testing each on the
 * balances left by the previous ones. Pure.
 */
final class SettlementQueue {
  private static final class Entry {
    final MatchedTrade trade;
    Exposure blocking;
    long changes;

    Entry(MatchedTrade trade) {
      this.trade = trade;
    }

    /** Whether the balances of the bank that failed are unchanged. */
    boolean isStillBlocked() {
      return blocking != null && blocking.changes() == changes;
    }
  }

  private final Positions positions;
  private List<Entry> entries = new ArrayList<>();
  private int at;
  private boolean hasSettled;

  /**
   * Creates a queue.
   *
   * @param positions balances, which are updated with each selected trade
   */
  SettlementQueue(List<MatchedTrade> trades, Positions positions) {
    this.positions = positions;
    trades.forEach(trade -> entries.add(new Entry(trade)));
  }

  /** Removes and returns the next trades that can settle; empty if all that remain have to wait. */
  List<MatchedTrade> next(int max) {
    List<MatchedTrade> chosen = new ArrayList<>();
    while (chosen.size() < max && (at < entries.size() || hasSettled)) {
      if (at == entries.size()) {
        // Balances have changed, so trades that had to wait may now settle.
        beginAgain();
        continue;
      }
      Entry entry = entries.get(at);
      if (!entry.isStillBlocked() && settles(entry)) {
        chosen.add(entry.trade);
        entries.set(at, null);
        hasSettled = true;
      }
      at++;
    }
    return chosen;
  }

  /**
   * The remaining trades, once {@link #next} returns none, each with the first test that it fails.
   */
  List<Waiting> waiting() {
    return entries.stream()
        .filter(Objects::nonNull)
        .flatMap(entry -> obstacles(entry.trade).limit(1))
        .toList();
  }

  private void beginAgain() {
    entries = new ArrayList<>(entries.stream().filter(Objects::nonNull).toList());
    at = 0;
    hasSettled = false;
  }

  private boolean settles(Entry entry) {
    Optional<Waiting> obstacle = obstacles(entry.trade).findFirst();
    if (obstacle.isPresent()) {
      entry.blocking = positions.find(obstacle.get().bank()).orElse(null);
      entry.changes = entry.blocking == null ? 0 : entry.blocking.changes();
      return false;
    }
    for (Trade side : entry.trade.sides()) {
      Exposure exposure = positions.of(side.party());
      exposure.add(side.paidCurrency(), -side.paidAmount());
      exposure.add(side.receivedCurrency(), side.receivedAmount());
    }
    return true;
  }

  /** The failed test of each bank that blocks the trade. */
  private Stream<Waiting> obstacles(MatchedTrade trade) {
    return trade.sides().stream().flatMap(side -> obstacle(trade, side).stream());
  }

  private Optional<Waiting> obstacle(MatchedTrade trade, Trade side) {
    try {
      Optional<Room> failure =
          positions
              .of(side.party())
              .failureAfter(
                  side.paidCurrency(),
                  side.paidAmount(),
                  side.receivedCurrency(),
                  side.receivedAmount());
      return failure.map(
          room -> waiting(trade, side, room.test().code(), room.currency(), room.missing()));
    } catch (TallystickException untestable) {
      // A missing rate or an amount out of range blocks this trade alone.
      return Optional.of(waiting(trade, side, untestable.code(), "", 0));
    }
  }

  static Waiting waiting(
      MatchedTrade trade, Trade side, String reason, String currency, long missing) {
    return new Waiting(
        trade.first().id(), trade.second().id(), side.party(), reason, currency, missing);
  }
}
