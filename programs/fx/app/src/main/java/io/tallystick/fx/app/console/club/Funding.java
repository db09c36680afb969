package io.tallystick.fx.app.console.club;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.net.Nets;
import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Dues and pay-ins of the banks for the value dates that are open or to come. Unlike the {@link
 * Schedule} it includes settled trades, so that a due does not shrink as the day goes on.
 *
 * @param lines by value date, bank and currency
 * @param savings gross and net by value date
 * @param totals see {@link Schedule#totals}
 */
record Funding(
    List<Line> lines,
    NavigableMap<LocalDate, List<Saving>> savings,
    Map<Net.Position, Long> totals) {
  /**
   * A bank's position, in minor units.
   *
   * @param net of its matched and settled trades and its loss shares; positive to receive
   * @param headroom needed beyond the net, between the chains of a large book
   * @param open left to pay in
   * @param byOthers see {@link BorneByOthers}
   * @param parts the unpaid instalments that have a time, earliest first
   */
  record Line(
      Net.Position position, long net, long headroom, long open, long byOthers, List<Part> parts) {
    /** A debt from before the value date raises it above the net. */
    long due() {
      return Math.max(open, Math.max(0, -net) + headroom);
    }

    /** Includes what the bank had on its account before. */
    long paid() {
      return due() - open - defaulted();
    }

    /** The part of the due that is neither paid nor open. */
    long defaulted() {
      return Math.max(0, Math.min(byOthers, due() - open));
    }

    Optional<Instant> deadline() {
      return parts.stream().map(Part::at).findFirst();
    }

    long late(Instant now) {
      return parts.stream().filter(part -> now.isAfter(part.at())).mapToLong(Part::amount).sum();
    }
  }

  /** The unpaid minor units of an instalment. */
  record Part(Instant at, long amount) {}

  static Funding of(ClubDesk desk, Ledger ledger) {
    Schedule schedule = desk.schedule();
    Map<Net.Position, Due> dues = new HashMap<>();
    Set<LocalDate> dates = new HashSet<>(desk.openDays());
    for (Due due : schedule.dues()) {
      dues.put(due.position(), due);
      dates.add(due.position().valueDate());
    }
    Nets nets = new Nets();
    Stream.concat(desk.settleable(), desk.book().matched(EnumSet.of(TradeState.SETTLED)))
        .filter(trade -> dates.contains(trade.valueDate()))
        .forEach(trade -> trade.sides().forEach(nets::add));
    Map<Net.Position, Long> amounts =
        new TreeMap<>(
            Comparator.comparing(Net.Position::valueDate).thenComparing(Comparator.naturalOrder()));
    dues.keySet().forEach(position -> amounts.put(position, 0L));
    nets.all().forEach(net -> amounts.put(net.position(), net.amount()));
    for (Net share : desk.defaults().book().sharesDue()) {
      amounts.merge(share.position(), share.amount(), Long::sum);
    }
    Map<Net.Position, Long> byOthers =
        dates.isEmpty() ? Map.of() : BorneByOthers.since(ledger, Collections.min(dates));
    List<Line> lines = new ArrayList<>();
    amounts.forEach(
        (position, net) -> {
          Due due = dues.getOrDefault(position, new Due(position, 0, 0));
          lines.add(
              new Line(
                  position,
                  net,
                  due.headroom(),
                  due.amount(),
                  byOthers.getOrDefault(position, 0L),
                  parts(schedule, due)));
        });
    NavigableMap<LocalDate, List<Saving>> savings = new TreeMap<>();
    dates.forEach(date -> savings.put(date, nets.savings(date)));
    return new Funding(lines, savings, schedule.totals());
  }

  private static List<Part> parts(Schedule schedule, Due due) {
    List<Long> amounts = schedule.instalments(due);
    List<Instant> times = schedule.dueTimes(due);
    return IntStream.range(0, times.size())
        .mapToObj(at -> new Part(times.get(at), amounts.get(at)))
        .filter(part -> part.amount() > 0)
        .toList();
  }

  List<Line> on(LocalDate valueDate) {
    return lines.stream().filter(line -> line.position().valueDate().equals(valueDate)).toList();
  }
}
