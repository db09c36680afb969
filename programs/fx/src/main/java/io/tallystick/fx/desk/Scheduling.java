package io.tallystick.fx.desk;

import io.tallystick.fx.desk.DayClose.ShortBank;
import io.tallystick.fx.desk.position.Positions;
import io.tallystick.fx.load.DeskTables;
import io.tallystick.fx.net.Due;
import io.tallystick.fx.net.Net;
import io.tallystick.fx.net.Net.Position;
import io.tallystick.fx.net.Nets;
import io.tallystick.fx.net.Saving;
import io.tallystick.fx.trade.MatchedTrade;
import io.tallystick.fx.trade.Trade;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the schedule from trades and balances. Pure. */
final class Scheduling {
  private Scheduling() {}

  /**
   * The schedule.
   *
   * @param settled each side of the trades that have settled
   * @param today the day on which short positions have to be funded
   */
  static Schedule of(
      Stream<MatchedTrade> trades,
      Stream<Trade> settled,
      Positions positions,
      DeskTables tables,
      LocalDate today) {
    Nets nets = new Nets();
    trades.forEach(trade -> trade.sides().forEach(nets::add));
    NavigableMap<LocalDate, List<Saving>> savings = new TreeMap<>();
    List<Net> all = new ArrayList<>(nets.all());
    all.forEach(net -> savings.computeIfAbsent(net.position().valueDate(), nets::savings));
    List<Position> known = all.stream().map(Net::position).toList();
    for (ShortBank bank : shorts(positions, tables)) {
      Position position = new Position(bank.bank(), bank.currency(), today);
      if (!known.contains(position)) {
        all.add(new Net(position, 0));
      }
    }
    all.sort(Comparator.comparing(Net::position));
    List<Due> dues = Due.of(all, (member, currency) -> positions.of(member).balance(currency));
    return new Schedule(dues, savings, tables.instalments(), settled(settled, dues, tables));
  }

  private static Map<Position, Long> settled(
      Stream<Trade> sides, List<Due> dues, DeskTables tables) {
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
      sides.filter(trade -> dates.contains(trade.terms().valueDate())).forEach(nets::add);
    }
    return nets.all().stream().collect(Collectors.toMap(Net::position, Net::amount));
  }

  /** Banks with negative balances. */
  static List<ShortBank> shorts(Positions positions, DeskTables tables) {
    List<ShortBank> shorts = new ArrayList<>();
    for (String member : tables.members().keySet()) {
      for (String currency : tables.instalments().keySet().stream().sorted().toList()) {
        long balance = positions.of(member).balance(currency);
        if (balance < 0) {
          shorts.add(new ShortBank(member, currency, -balance));
        }
      }
    }
    return shorts;
  }
}
