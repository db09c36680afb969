package io.tallystick.fx.club.desk;

import io.tallystick.fx.club.defaults.DefaultHistory;
import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.net.Nets;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.settle.Headroom;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.currency.MinorUnits;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the schedule from trades and balances. */
final class Scheduling {
  private final History history;
  private final DeskTables tables;
  private Optional<Latest> latest = Optional.empty();

  /**
   * Dues with what they follow from, so that an unchanged book is not divided into chains again.
   */
  private record Latest(long taken, List<Net> nets, Positions positions, List<Due> dues) {
    boolean isOf(long takenNow, List<Net> netsNow, Positions positionsNow) {
      return taken == takenNow && nets.equals(netsNow) && positions.isSameAs(positionsNow);
    }
  }

  Scheduling(History history, DeskTables tables) {
    this.history = history;
    this.tables = tables;
  }

  /**
   * The schedule.
   *
   * @param trades matched trades that may settle
   * @param charges other amounts that members owe, negative; booked after the trades of their date
   * @param shortSince the date on which a member's negative balances are due
   */
  Schedule of(
      Stream<MatchedTrade> trades,
      List<Net> charges,
      Positions positions,
      Function<String, LocalDate> shortSince) {
    Nets nets = new Nets();
    NavigableMap<LocalDate, List<MatchedTrade>> byDate = new TreeMap<>();
    trades.forEach(
        trade -> {
          trade.sides().forEach(nets::add);
          byDate.computeIfAbsent(trade.valueDate(), any -> new ArrayList<>()).add(trade);
        });
    NavigableMap<LocalDate, List<Saving>> savings = new TreeMap<>();
    Map<Position, Long> amounts = new TreeMap<>();
    for (Net net : nets.all()) {
      savings.computeIfAbsent(net.position().valueDate(), nets::savings);
      amounts.put(net.position(), net.amount());
    }
    charges.forEach(charge -> amounts.merge(charge.position(), charge.amount(), MinorUnits::add));
    for (String member : tables.members().keySet()) {
      for (String currency : tables.instalments().keySet()) {
        if (positions.of(member).balance(currency) < 0) {
          amounts.putIfAbsent(new Position(member, currency, shortSince.apply(member)), 0L);
        }
      }
    }
    List<Net> all =
        amounts.entrySet().stream().map(net -> new Net(net.getKey(), net.getValue())).toList();
    if (latest.filter(known -> known.isOf(history.taken(), all, positions)).isEmpty()) {
      List<Due> dues = dues(all, byDate, positions);
      latest = Optional.of(new Latest(history.taken(), all, positions.copy(), dues));
    }
    List<Due> dues = latest.orElseThrow().dues;
    return new Schedule(
        dues, savings, tables.instalments(), settled(dues), totals(dues, positions, shortSince));
  }

  /** A shared loss has a total under the date of its default, even if nothing is due then. */
  private SortedMap<Position, Long> totals(
      List<Due> dues, Positions positions, Function<String, LocalDate> shortSince) {
    DefaultBook book = DefaultHistory.bookOf(history);
    SortedMap<Position, Due> all = new TreeMap<>();
    for (Claim claim : book.claims()) {
      if (claim.outstanding() > 0
          && tables.members().containsKey(claim.defaulter())
          && tables.instalments().containsKey(claim.currency())) {
        Position position =
            new Position(claim.defaulter(), claim.currency(), shortSince.apply(claim.defaulter()));
        all.put(position, new Due(position, 0, 0));
      }
    }
    dues.forEach(due -> all.put(due.position(), due));
    return Due.totals(
        all.values(),
        (member, currency) -> positions.of(member).balance(currency),
        book::unrecovered);
  }

  /** The headroom of a value date depends on the balances that earlier ones leave. */
  private List<Due> dues(
      List<Net> nets, NavigableMap<LocalDate, List<MatchedTrade>> byDate, Positions positions) {
    ToLongBiFunction<String, String> balances =
        (member, currency) -> positions.of(member).balance(currency);
    Map<Position, Long> lows = new HashMap<>();
    byDate.forEach(
        (valueDate, trades) -> {
          if (Headroom.exceedsOneChain(trades.size(), positions)) {
            Positions left = positions.copy();
            for (Due due : Due.of(nets, balances, lows)) {
              if (due.position().valueDate().isBefore(valueDate)) {
                left.reserve(due.position().member(), due.position().currency(), due.needed());
              }
            }
            lows.putAll(Headroom.of(history.book(), trades, left).lows(valueDate));
          }
        });
    return List.copyOf(Due.of(nets, balances, lows));
  }

  private Map<Position, Long> settled(List<Due> dues) {
    Set<LocalDate> dates =
        dues.stream()
            .filter(
                due ->
                    due.amount() > 0
                        && !tables.instalments().get(due.position().currency()).times().isEmpty())
            .map(due -> due.position().valueDate())
            .collect(Collectors.toSet());
    Nets nets = new Nets();
    if (!dates.isEmpty()) {
      history
          .book()
          .matched(EnumSet.of(TradeState.SETTLED))
          .filter(trade -> dates.contains(trade.valueDate()))
          .forEach(trade -> trade.sides().forEach(nets::add));
    }
    return nets.all().stream().collect(Collectors.toMap(Net::position, Net::amount));
  }
}
