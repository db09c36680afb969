package io.tallystick.fx.club.net;

import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.trades.load.Instalments;
import io.tallystick.program.currency.MinorUnits;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Net positions of matched, unsettled trades, and the funding that they require.
 *
 * @param dues by member, currency and value date
 * @param savings gross and net by value date
 * @param instalments payment instalments, by currency
 * @param settled net minor units of the trades that have settled, in currencies whose instalments
 *     have times
 * @param totals the pay-in that ends each due, in minor units. It includes what a pay-in repays
 *     first: a defaulter's loss that other members have shared, and the dues of earlier dates
 */
public record Schedule(
    List<Due> dues,
    NavigableMap<LocalDate, List<Saving>> savings,
    Map<String, Instalments> instalments,
    Map<Position, Long> settled,
    SortedMap<Position, Long> totals) {
  /**
   * An instalment that is not fully paid after its time.
   *
   * @param number from 1
   * @param amount minor units that are left of it
   */
  public record LateInstalment(Position position, int number, Instant dueAt, long amount) {}

  /**
   * The instalments of a due; empty if nothing is due. Instalments with times divide the net
   * position of the whole value date and its headroom, so they do not shrink as the bank pays and
   * trades settle.
   */
  public List<Long> instalments(Due due) {
    if (due.amount() == 0) {
      return List.of();
    }
    Instalments parts = instalments.get(due.position().currency());
    long net = MinorUnits.add(due.net(), settled.getOrDefault(due.position(), 0L));
    long total = parts.times().isEmpty() ? 0 : MinorUnits.add(Math.max(0, -net), due.headroom());
    return parts.unpaid(Math.max(total, due.amount()), due.amount());
  }

  /** When each of the {@link #instalments(Due)} is due; empty if they have no times. */
  public List<Instant> dueTimes(Due due) {
    return due.amount() == 0
        ? List.of()
        : instalments.get(due.position().currency()).times().stream()
            .map(time -> time.on(due.position().valueDate()))
            .toList();
  }

  public List<LateInstalment> late(Instant now) {
    List<LateInstalment> late = new ArrayList<>();
    for (Due due : dues) {
      List<Long> parts = instalments(due);
      List<Instant> times = dueTimes(due);
      for (int at = 0; at < times.size(); at++) {
        if (parts.get(at) > 0 && now.isAfter(times.get(at))) {
          late.add(new LateInstalment(due.position(), at + 1, times.get(at), parts.get(at)));
        }
      }
    }
    return late;
  }

  public Set<String> lateMembers(Instant now) {
    return late(now).stream().map(one -> one.position().member()).collect(Collectors.toSet());
  }

  /**
   * Minor units that a member has to pay for its unsettled trades up to and including a value date.
   * As in dues, receipts cover no other date.
   */
  public long needed(String member, String currency, LocalDate through) {
    return dues.stream()
        .filter(
            due ->
                due.position().member().equals(member)
                    && due.position().currency().equals(currency)
                    && !due.position().valueDate().isAfter(through))
        .mapToLong(Due::needed)
        .reduce(0, MinorUnits::add);
  }
}
