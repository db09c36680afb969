package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The payables that wait for a scheduled payment run, with a button that requests it earlier. */
final class RunTasks {
  private final OwnDay own;
  private final DeskActions actions;

  RunTasks(OwnDay own, DeskActions actions) {
    this.own = own;
    this.actions = actions;
  }

  /** One for each currency and value date. */
  List<Task> all() {
    Map<List<String>, List<Amount>> byRun = new LinkedHashMap<>();
    own.desk().orders().open().stream()
        .filter(own.waits()::awaitsScheduledRun)
        .forEach(
            one ->
                byRun
                    .computeIfAbsent(
                        List.of(one.leg().currency(), one.fixing().valueDate().toString()),
                        any -> new ArrayList<>())
                    .add(one.leg().open()));
    return byRun.entrySet().stream()
        .map(run -> task(run.getKey().get(0), run.getKey().get(1), run.getValue()))
        .toList();
  }

  private Task task(String currency, String valueDate, List<Amount> payables) {
    Instant next =
        own.desk()
            .timetable()
            .ownBank()
            .paymentTimes()
            .get(currency)
            .nextRun(own.clock().now())
            .orElseThrow();
    return new Task(
            Tone.INFO,
            "The next %s run is due at %s".formatted(currency, own.clock().text(next)),
            "It has %s of %s, %s in all."
                .formatted(
                    Cell.counted(payables.size(), "payable"),
                    valueDate,
                    Amount.sumText(payables.stream())))
        .or(
            "If it is to be requested now",
            actions.atDesk(
                RemedyActions.requestRun(DeskActions.fx("payment", "request", currency, valueDate))
                    .previewed()));
  }
}
