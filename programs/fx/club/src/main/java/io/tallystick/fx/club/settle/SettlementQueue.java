package io.tallystick.fx.club.settle;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.error.DeskError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Matched trades, oldest first. Selects those that can settle one by one, testing each on the
 * balances left by the previous ones. Pure.
 */
final class SettlementQueue {
  private static final class Entry {
    final MatchedTrade trade;

    /** Null until the trade has failed a test. */
    Waiting obstacle;

    /** Of the bank that failed; null if it is no member. */
    Exposure blocking;

    long changes;

    /** Value of {@link SettlementQueue#moves} at the test. */
    long testedAt = -1;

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

  /** Counts the changes of {@link #positions}. */
  private long moves;

  /**
   * Creates a queue.
   *
   * @param positions balances, which are updated with each selected trade
   */
  SettlementQueue(List<MatchedTrade> trades, Positions positions) {
    this.positions = positions;
    trades.forEach(trade -> entries.add(new Entry(trade)));
  }

  /** Whether all trades can settle one by one in the given order. Stops at the first that fails. */
  static boolean settlesInOrder(List<MatchedTrade> trades, Positions positions) {
    SettlementQueue trial = new SettlementQueue(List.of(), positions.copy());
    for (MatchedTrade trade : trades) {
      if (trial.obstacle(trade).isPresent()) {
        return false;
      }
      trial.positions.settle(trade);
    }
    return true;
  }

  /** Whether any trade passes the risk tests alone. */
  boolean hasSingle() {
    Headroom none = Headroom.none(positions);
    return entries.stream().anyMatch(entry -> passes(entry, none));
  }

  /**
   * Removes and returns all trades that can settle one by one, in that order.
   *
   * @param headroom which they have to leave intact
   */
  List<MatchedTrade> takeSingles(Headroom headroom) {
    List<MatchedTrade> chosen = new ArrayList<>();
    int before;
    do {
      before = chosen.size();
      List<Entry> left = new ArrayList<>(entries.size());
      for (Entry entry : entries) {
        if (passes(entry, headroom)) {
          headroom.settleAhead(List.of(entry.trade));
          positions.settle(entry.trade);
          moves++;
          chosen.add(entry.trade);
        } else {
          left.add(entry);
        }
      }
      entries = left;
      // Balances have changed, so trades that had to wait may now settle.
    } while (chosen.size() > before);
    return chosen;
  }

  /** Removes trades, by their first sides, that the caller has booked on the positions. */
  void remove(Set<TradeId> settled) {
    if (entries.removeIf(entry -> settled.contains(entry.trade.first().id()))) {
      moves++;
    }
  }

  /** Tests all trades again, once no headroom is kept. */
  void forgetObstacles() {
    entries.forEach(entry -> entry.blocking = null);
  }

  List<MatchedTrade> remaining() {
    return entries.stream().map(entry -> entry.trade).toList();
  }

  int size() {
    return entries.size();
  }

  /** The remaining trades, once none can settle alone, each with the first test that it fails. */
  List<Waiting> waiting() {
    return entries.stream()
        .map(
            entry ->
                entry.testedAt == moves
                    ? entry.obstacle
                    : obstacle(entry.trade).orElse(entry.obstacle))
        .toList();
  }

  private boolean passes(Entry entry, Headroom headroom) {
    if (entry.isStillBlocked()) {
      return false;
    }
    MatchedTrade trade = entry.trade;
    Optional<Waiting> obstacle = obstacle(trade);
    if (obstacle.isEmpty()) {
      obstacle =
          headroom
              .obstacle(trade)
              .map(
                  side ->
                      waiting(trade, side, DeskError.HEADROOM_KEPT.code(), side.paidCurrency(), 0));
    }
    if (obstacle.isEmpty()) {
      return true;
    }
    entry.obstacle = obstacle.get();
    entry.blocking = positions.find(entry.obstacle.bank()).orElse(null);
    entry.changes = entry.blocking == null ? 0 : entry.blocking.changes();
    entry.testedAt = moves;
    return false;
  }

  /** The first test that the trade fails alone. */
  private Optional<Waiting> obstacle(MatchedTrade trade) {
    Optional<Waiting> first = obstacle(trade, trade.first());
    return first.isPresent() ? first : obstacle(trade, trade.second());
  }

  private Optional<Waiting> obstacle(MatchedTrade trade, Trade side) {
    try {
      return failureAfter(positions.of(side.party()), side)
          .map(room -> waiting(trade, side, room.test().code(), room.currency(), room.missing()));
    } catch (TallystickException untestable) {
      // A missing rate or an amount out of range blocks this trade alone.
      return Optional.of(waiting(trade, side, untestable.code(), "", 0));
    }
  }

  static Optional<Room> failureAfter(Exposure exposure, Trade side) {
    return exposure.failureAfter(
        side.paidCurrency(), side.paidAmount(), side.receivedCurrency(), side.receivedAmount());
  }

  static Waiting waiting(
      MatchedTrade trade, Trade side, String reason, String currency, long missing) {
    return new Waiting(
        trade.first().id(), trade.second().id(), side.party(), reason, currency, missing);
  }
}
