package io.tallystick.fx.app.console.own;

import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Facts;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The next cut-offs and the counts with which a bank's own day begins. */
final class DayFigures {
  private static final int CUT_OFFS_MAX = 4;

  private DayFigures() {}

  static Facts of(OwnDay own) {
    Timetable timetable = own.desk().timetable();
    Map<String, Instant> cutOffs = new TreeMap<>();
    timetable
        .tables()
        .cutOffs()
        .forEach(
            (currency, cutOff) ->
                cutOffs.put(currency, cutOff.on(timetable.firstDate(currency, own.clock().now()))));
    Facts tiles = Facts.tiles();
    cutOffs.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .limit(CUT_OFFS_MAX)
        .forEach(one -> tiles.add(one.getKey() + " cut-off", own.clock().deadline(one.getValue())));
    timetable.ownBank().paymentTimes().entrySet().stream()
        .flatMap(
            one ->
                one
                    .getValue()
                    .nextRun(own.clock().now())
                    .map(time -> Map.entry(one.getKey(), time))
                    .stream())
        .min(
            Map.Entry.<String, Instant>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
        .ifPresent(
            next -> tiles.add("Next run, " + next.getKey(), own.clock().deadline(next.getValue())));
    Map<Boolean, Long> open =
        own.desk()
            .settlements()
            .fixings()
            .flatMap(one -> one.legs().stream())
            .filter(Leg::isOpen)
            .collect(Collectors.partitioningBy(Leg::isPayable, Collectors.counting()));
    long requested = own.tasks().stream().filter(OwnDay::awaitsApproval).count();
    return tiles
        .add(
            "Open payables",
            Cell.count(open.get(true)).over(Cell.count(requested).text() + " awaiting approval"))
        .add("Open receivables", Cell.count(open.get(false)))
        .add(
            "Exceptions",
            Cell.count(
                own.exceptions().size()
                    + own.nostros().openItemsApartFrom(own.entriesWithTasks())));
  }
}
