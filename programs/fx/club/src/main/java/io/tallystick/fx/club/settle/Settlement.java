package io.tallystick.fx.club.settle;

import io.tallystick.client.RowResult;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.settle.Selection.Effort;
import io.tallystick.fx.club.settle.SettlementRows.Row;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.Retries;
import io.tallystick.fx.trades.history.StepResult;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.TransferResult;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Settles matched trades, one chain at a time, until all that remain have to wait. Earlier value
 * dates go first, and later ones leave them the funds that they need.
 */
public final class Settlement {
  /** Most consecutive runs that put off the search for sets while only new trades arrive. */
  static final int QUICK_RUNS_MAX = 20;

  private static final String WHAT = "settlement";

  private final History history;
  private final Steps steps;
  private final PositionReader balances;
  private final Supplier<Stream<MatchedTrade>> candidates;
  private final SettlementRows rows = new SettlementRows();
  private Optional<Previous> previous = Optional.empty();
  private int quickRuns;

  /**
   * The state after a run.
   *
   * @param taken {@link History#taken}
   * @param trades size of the book
   * @param conclusive its result, if another run in the same state would have the same
   */
  private record Previous(
      long taken, int trades, Positions positions, Optional<SettlementRun> conclusive) {}

  /**
   * @param candidates matched trades that may settle, oldest first
   */
  public Settlement(
      History history,
      Steps steps,
      PositionReader balances,
      Supplier<Stream<MatchedTrade>> candidates) {
    this.history = history;
    this.steps = steps;
    this.balances = balances;
    this.candidates = candidates;
  }

  /**
   * Settles trades of the open value dates until all that remain have to wait. If nothing has
   * changed since a run that settled nothing, it only reads the balances.
   */
  public SettlementRun run() {
    Positions positions = balances.available();
    Optional<Previous> same = previous.filter(last -> last.positions.isSameAs(positions));
    Optional<SettlementRun> known =
        same.filter(last -> last.taken == history.taken()).flatMap(Previous::conclusive);
    if (known.isPresent()) {
      return known.get();
    }
    boolean isQuick =
        quickRuns < QUICK_RUNS_MAX
            && same.filter(last -> last.trades < history.book().size()).isPresent();
    quickRuns = isQuick ? quickRuns + 1 : 0;
    long taken = history.taken();
    Run run = new Run(positions, valueDate -> isQuick ? Effort.QUICK : Effort.FULL);
    SettlementRun result = run.finish();
    boolean isConclusive = !isQuick && run.refused.isEmpty() && taken == history.taken();
    previous =
        Optional.of(
            new Previous(
                history.taken(),
                history.book().size(),
                run.positions,
                isConclusive ? Optional.of(result) : Optional.empty()));
    return result;
  }

  /** The run before a value date closes. For that date's trades, no funds are kept back. */
  public SettlementRun lastRun(LocalDate closing) {
    return new Run(balances.available(), date -> date.equals(closing) ? Effort.LAST : Effort.FULL)
        .finish();
  }

  /** Trades that would remain waiting after a run. Settles nothing. */
  public static List<Waiting> waiting(List<MatchedTrade> trades, Positions positions) {
    return Selection.of(
            trades,
            positions,
            () -> ChainPlan.of(trades, positions),
            SettlementRows.setMax(positions),
            Effort.FULL)
        .waiting();
  }

  private final class Run {
    final Function<LocalDate, Effort> efforts;
    final List<MatchedTrade> settled = new ArrayList<>();
    final List<Waiting> waiting = new ArrayList<>();
    final Map<TradeId, Waiting> refused = new LinkedHashMap<>();
    Positions positions;
    Retries retries = new Retries(WHAT);

    Run(Positions positions, Function<LocalDate, Effort> efforts) {
      this.positions = positions;
      this.efforts = efforts;
    }

    SettlementRun finish() {
      while (!pass()) {
        waiting.clear();
      }
      refused.values().stream()
          .filter(one -> history.book().get(one.trade()).state() == TradeState.MATCHED)
          .forEach(waiting::add);
      return new SettlementRun(settled, waiting);
    }

    /** Goes through the open value dates once. Returns false if another pass is required. */
    boolean pass() {
      NavigableSet<LocalDate> open = new TreeSet<>(history.turns().open());
      Map<Position, Long> earlier = new HashMap<>();
      for (LocalDate date : withMissed(open)) {
        if (!open.contains(date)) {
          reserve(date, earlier);
          continue;
        }
        Effort effort = efforts.apply(date);
        Selection.Result selected = select(date, effort == Effort.LAST ? Map.of() : earlier);
        for (List<MatchedTrade> chain : selected.chains()) {
          if (!submit(chain)) {
            // Another desk has moved money or ended a trade, so the rest is tested afresh.
            positions = balances.available();
            return false;
          }
        }
        if (!selected.chains().isEmpty() && !waiting.isEmpty()) {
          // The receipts may help the trades of an earlier date.
          return false;
        }
        waiting.addAll(selected.waiting());
        if (!selected.waiting().isEmpty() && !date.equals(open.last())) {
          reserve(date, earlier);
        }
      }
      return true;
    }

    /** Adds the earlier dates that have trades but are not open, since their funding must stay. */
    NavigableSet<LocalDate> withMissed(NavigableSet<LocalDate> open) {
      NavigableSet<LocalDate> dates = new TreeSet<>(open);
      if (!open.isEmpty()) {
        candidates
            .get()
            .map(MatchedTrade::valueDate)
            .filter(open.last()::isAfter)
            .forEach(dates::add);
      }
      return dates;
    }

    void reserve(LocalDate date, Map<Position, Long> earlier) {
      earlier.putAll(Headroom.of(history.book(), trades(date), less(earlier)).lows(date));
    }

    Selection.Result select(LocalDate date, Map<Position, Long> earlier) {
      List<MatchedTrade> trades = trades(date);
      return Selection.of(
          trades,
          less(earlier),
          () -> ChainPlan.of(history.book(), trades, positions),
          SettlementRows.setMax(positions),
          efforts.apply(date));
    }

    List<MatchedTrade> trades(LocalDate date) {
      return candidates
          .get()
          .filter(trade -> trade.valueDate().equals(date))
          .filter(trade -> refused.isEmpty() || !refused.containsKey(trade.first().id()))
          .toList();
    }

    Positions less(Map<Position, Long> lows) {
      Positions left = positions.copy();
      lows.forEach((of, low) -> left.reserve(of.member(), of.currency(), Math.max(0, -low)));
      return left;
    }

    /** Returns whether the chain has settled. */
    boolean submit(List<MatchedTrade> trades) {
      List<Row> chain = rows.of(trades, positions);
      StepResult result =
          steps.take(
              new Turn(Turn.Kind.SETTLE, trades.size() + " trades"),
              chain.stream().map(Row::posting).toList());
      switch (result.kind()) {
        case DONE -> {
          settled.addAll(trades);
          retries = new Retries(WHAT);
        }
        case TURN_TAKEN -> retries.after(result);
        case REFUSED -> onRefusal(chain.get(Math.max(0, result.row())), result);
      }
      return result.kind() == StepResult.Kind.DONE;
    }

    /** Retries a row whose id was burnt before; otherwise its trade waits until the next run. */
    void onRefusal(Row row, StepResult result) {
      RowResult refusal = result.refusal();
      boolean wasBurnt = refusal.is(TransferResult.ID_ALREADY_FAILED);
      if (refusal.isBurnt()) {
        rows.renew(row, refusal);
      }
      if (!wasBurnt) {
        refused.put(row.trade().first().id(), waitingFor(row, refusal));
      } else if (row.posting().code() != Code.END) {
        retries.after(result);
      }
    }
  }

  private static Waiting waitingFor(Row row, RowResult refusal) {
    MatchedTrade trade = row.trade();
    Trade side = row.side();
    if (row.posting().code() == Code.LEG && Turnover.isCreditAccountFull(refusal)) {
      // The full account is the payee's.
      side = side.equals(trade.first()) ? trade.second() : trade.first();
    }
    return SettlementQueue.waiting(trade, side, refusal.result(), row.side().paidCurrency(), 0);
  }
}
