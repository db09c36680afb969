package io.tallystick.fx.desk;

import io.tallystick.fx.net.Due;
import io.tallystick.fx.net.Instalments;
import io.tallystick.fx.net.Saving;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/**
 * Net positions of matched, unsettled trades, and the funding that they require.
 *
 * @param dues by member, currency and value date
 * @param savings gross and net by value date
 * @param instalments payment instalments, by currency
 */
public record Schedule(
    List<Due> dues,
    NavigableMap<LocalDate, List<Saving>> savings,
    Map<String, Instalments> instalments) {

  /** The instalments of a due; empty if nothing is due. */
  public List<Long> instalments(Due due) {
    return due.amount() == 0
        ? List.of()
        : instalments.get(due.position().currency()).split(due.amount());
  }
}
