package io.tallystick.fx.club.settle;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.tables.TableError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Selects the trades of one value date that can settle, and the chains in which they do. Pure.
 *
 * <p>Trades that fit into one chain settle one by one, oldest first, and then as a set. A larger
 * book follows its {@link ChainPlan} as far as it is funded. Other trades of it settle only if they
 * leave the {@link Headroom} intact.
 */
final class Selection {
  /** How far a selection goes in a book that exceeds one chain. */
  enum Effort {
    /** Does not search for sets, and ends after one pass if no trade can settle alone. */
    QUICK,
    FULL,
    /** Also uses the headroom, since the trades that remain will fail. */
    LAST
  }

  /**
   * @param chains in the order in which they have to settle
   * @param waiting oldest first
   */
  record Result(List<List<MatchedTrade>> chains, List<Waiting> waiting) {}

  private final Positions positions;
  private final SettlementQueue queue;
  private final int setMax;
  private final List<List<MatchedTrade>> chains = new ArrayList<>();

  /** First sides of the selected trades. */
  private final Set<TradeId> taken = new HashSet<>();

  private Selection(List<MatchedTrade> trades, Positions positions, int setMax) {
    this.positions = positions.copy();
    this.queue = new SettlementQueue(trades, this.positions);
    this.setMax = setMax;
  }

  /**
   * @param trades oldest first
   * @param plan the chains of these trades; only a large book asks for it
   * @param setMax most trades that can settle as a set
   */
  static Result of(
      List<MatchedTrade> trades,
      Positions positions,
      Supplier<List<List<MatchedTrade>>> plan,
      int setMax,
      Effort effort) {
    Selection selection = new Selection(trades, positions, setMax);
    try {
      if (trades.size() <= setMax || SettlementQueue.settlesInOrder(trades, positions)) {
        selection.takeFreely();
      } else if (effort != Effort.QUICK || selection.queue.hasSingle()) {
        selection.takeByPlan(plan.get(), effort);
      }
    } catch (TallystickException e) {
      if (!e.is(TableError.AMOUNT_TOO_LARGE) && !e.is(DeskError.VALUE_OUT_OF_RANGE)) {
        throw e;
      }
      // The sums of a set exceed 63 bits, which must not hold up trades that can settle alone.
      selection = new Selection(trades, positions, setMax);
      selection.takeSingles(Headroom.none(positions));
    }
    return new Result(selection.chains, selection.queue.waiting());
  }

  /** Without regard to headroom: what fits into one chain needs none. */
  private void takeFreely() {
    queue.forgetObstacles();
    do {
      takeSingles(Headroom.none(positions));
    } while (queue.size() <= setMax
        && takeSets(List.of(queue.remaining()), Headroom.none(positions)));
  }

  private void takeByPlan(List<List<MatchedTrade>> plan, Effort effort) {
    int funded = 0;
    while (funded < plan.size() && takeWhole(plan.get(funded))) {
      funded++;
    }
    queue.remove(taken);
    List<List<MatchedTrade>> rest = plan.subList(funded, plan.size());
    if (queue.size() > setMax) {
      Headroom headroom = new Headroom(rest, positions);
      if (effort != Effort.QUICK && headroom.endsWell(positions) && takeAllFreely()) {
        return;
      }
      takeSingles(headroom);
      if (effort != Effort.QUICK && takeSets(rest, headroom)) {
        takeSingles(headroom);
      }
    }
    if (effort == Effort.LAST || queue.size() <= setMax) {
      do {
        takeFreely();
      } while (queue.size() > setMax && takeSets(rest, Headroom.none(positions)));
    }
  }

  private boolean takeWhole(List<MatchedTrade> chain) {
    Positions after = positions.copy();
    Set<String> banks = new HashSet<>();
    for (MatchedTrade trade : chain) {
      after.settle(trade);
      trade.sides().forEach(side -> banks.add(side.party()));
    }
    if (!banks.stream().allMatch(bank -> after.of(bank).passes())) {
      return false;
    }
    take(chain);
    return true;
  }

  /** Takes all remaining trades or none. Another order may need less headroom than the plan. */
  private boolean takeAllFreely() {
    Selection trial = new Selection(queue.remaining(), positions, setMax);
    trial.takeFreely();
    if (trial.queue.size() > 0) {
      return false;
    }
    trial.chains.forEach(this::take);
    queue.remove(taken);
    return true;
  }

  private void takeSingles(Headroom headroom) {
    List<MatchedTrade> singles = queue.takeSingles(headroom);
    singles.forEach(trade -> taken.add(trade.first().id()));
    for (int from = 0; from < singles.size(); from += SettlementRows.TRADES_MAX) {
      chains.add(singles.subList(from, Math.min(singles.size(), from + SettlementRows.TRADES_MAX)));
    }
  }

  /** Takes a set from each group of trades that has one; returns whether any had. */
  private boolean takeSets(List<List<MatchedTrade>> groups, Headroom headroom) {
    int before = chains.size();
    for (List<MatchedTrade> group : groups) {
      List<MatchedTrade> set =
          Offsetting.among(
              group.stream().filter(trade -> !taken.contains(trade.first().id())).toList(),
              positions);
      if (!set.isEmpty() && headroom.allows(set)) {
        headroom.settleAhead(set);
        take(set);
      }
    }
    queue.remove(taken);
    return chains.size() > before;
  }

  private void take(List<MatchedTrade> chain) {
    chains.add(chain);
    for (MatchedTrade trade : chain) {
      positions.settle(trade);
      taken.add(trade.first().id());
    }
  }
}
