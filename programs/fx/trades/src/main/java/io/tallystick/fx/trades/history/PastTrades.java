package io.tallystick.fx.trades.history;

import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.Execution;
import io.tallystick.fx.trades.book.SharedValues;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeVersions;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.event.trade.ExecutionClaimed;
import io.tallystick.fx.trades.event.trade.ReferenceAdded;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.event.trade.TradeEnded;
import io.tallystick.fx.trades.history.PastDays.Stretch;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads trades of {@link PastDays} from the ledger. Not thread-safe. */
public final class PastTrades {
  /** Up to this many trades of a day are fetched individually; beyond it the whole day is read. */
  private static final int SINGLE_MAX = 50;

  private final Ledger ledger;
  private final History history;

  private final Ids ids = new Ids();

  public PastTrades(Ledger ledger, History history) {
    this.ledger = ledger;
    this.history = history;
  }

  /** A book with all trades of a value date: the desk's own, or one read from the ledger. */
  public TradeBook bookOf(LocalDate valueDate) {
    Stretch stretch = history.past().all().get(valueDate);
    return stretch == null ? history.book() : read(valueDate, stretch);
  }

  private TradeBook read(LocalDate valueDate, Stretch stretch) {
    SortedMap<Long, Trade> byTime = new TreeMap<>();
    SharedValues values = new SharedValues();
    for (int code : List.of(Code.TRADE, Code.REPLACEMENT)) {
      ledger.forEach(
          Query.of(code).between(stretch.fromNs(), stretch.toNs()),
          capture -> {
            Trade trade = TradeCaptured.of(capture, values).trade();
            if (trade.terms().valueDate().equals(valueDate)) {
              byTime.put(capture.timestampNs(), trade);
            }
          });
    }
    Collection<Trade> trades = byTime.values();
    Set<TradeId> ofDay = trades.stream().map(Trade::id).collect(Collectors.toSet());
    Map<TradeId, TradeEnded> ends = new HashMap<>();
    ledger.forEach(
        Query.of(Code.END).between(stretch.fromNs(), stretch.toNs()),
        row -> {
          TradeEnded end = TradeEnded.of(row);
          if (ofDay.contains(end.trade())) {
            ends.put(end.trade(), end);
          }
        });
    TradeBook book = new TradeBook();
    for (Trade trade : trades) {
      TradeEnded end = ends.get(trade.id());
      if (end != null) {
        TradeView view = view(trade, end, match -> Optional.empty());
        book.restore(trade, view.state(), view.match().orElse(null), view.change());
      }
    }
    return book;
  }

  private static TradeView view(
      Trade trade, TradeEnded end, Function<TradeId, Optional<Trade>> captured) {
    Optional<TradeId> match = end.match();
    return new TradeView(
        trade,
        end.state(),
        match,
        List.of(),
        ChangeState.ended(trade.id(), end.successors()),
        match.flatMap(captured).map(Trade::paidAmount).orElse(trade.receivedAmount()),
        /* awaitsAdmission= */ false);
  }

  /** Finds a trade in a final state that is no longer in memory. */
  public Optional<TradeView> find(TradeId id) {
    return find(id, this::captured);
  }

  /** Spares the request for its match, so {@link TradeView#receives} is the amount as stated. */
  private Optional<TradeView> findAlone(TradeId id) {
    return find(id, match -> Optional.empty());
  }

  private Optional<TradeView> find(TradeId id, Function<TradeId, Optional<Trade>> captured) {
    return record(id)
        .filter(record -> record.code() != Code.REFERENCE)
        .flatMap(
            capture ->
                ledger
                    .find(TradeEnded.id(id))
                    .map(
                        end ->
                            view(TradeCaptured.of(capture).trade(), TradeEnded.of(end), captured)));
  }

  private Optional<Trade> captured(TradeId id) {
    return record(id).map(capture -> TradeCaptured.of(capture).trade());
  }

  private Optional<Settled> record(TradeId id) {
    return history.past().all().isEmpty() ? Optional.empty() : ledger.find(ids.trade(id));
  }

  /** The versions and references of all trades, whether in memory or not. */
  public TradeVersions versions() {
    TradeBook book = history.book();
    return new TradeVersions(
        id -> book.state(id).isPresent() ? Optional.of(book.get(id)) : findAlone(id),
        id ->
            book.amendments()
                .reference(id)
                .or(
                    () ->
                        record(id)
                            .filter(record -> record.code() == Code.REFERENCE)
                            .map(record -> ReferenceAdded.of(record).reference())),
        this::tradesOf);
  }

  /**
   * The same without requests to the ledger, from the book and from trades that were read before.
   */
  public TradeVersions versionsInMemory(Map<TradeId, TradeView> read) {
    TradeBook book = history.book();
    return new TradeVersions(
        id ->
            book.state(id).isPresent()
                ? Optional.of(book.get(id))
                : Optional.ofNullable(read.get(id)),
        book.amendments()::reference,
        book.executions()::of);
  }

  private List<TradeId> tradesOf(Execution execution) {
    if (!execution.isKnown() || !history.past().all().containsKey(execution.valueDate())) {
      return history.book().executions().of(execution);
    }
    List<TradeId> trades = new ArrayList<>();
    while (true) {
      Optional<Settled> claim = ledger.find(ExecutionClaimed.id(execution.digest(), trades.size()));
      if (claim.isEmpty()) {
        return trades;
      }
      trades.add(ExecutionClaimed.of(claim.get()).trade());
    }
  }

  /** Finds those of the given trades that exist on the ledger but no longer in memory. */
  public Map<TradeId, TradeView> find(Collection<Trade> trades) {
    Map<LocalDate, List<TradeId>> wanted =
        trades.stream()
            .filter(trade -> history.past().all().containsKey(trade.terms().valueDate()))
            .filter(trade -> history.book().state(trade.id()).isEmpty())
            .collect(
                Collectors.groupingBy(
                    trade -> trade.terms().valueDate(),
                    Collectors.mapping(Trade::id, Collectors.toList())));
    Map<TradeId, TradeView> found = new HashMap<>();
    wanted.forEach(
        (valueDate, some) -> {
          if (some.size() <= SINGLE_MAX) {
            some.forEach(id -> findAlone(id).ifPresent(view -> found.put(id, view)));
          } else {
            TradeBook book = bookOf(valueDate);
            some.stream()
                .filter(id -> book.state(id).isPresent())
                .forEach(id -> found.put(id, book.get(id)));
          }
        });
    return found;
  }
}
