package io.tallystick.fx.cli;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.net.Schedule;
import io.tallystick.fx.net.ScheduleJson;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.ScheduleView;
import picocli.CommandLine.Command;

/** {@code schedule show}. */
@Command(
    description = "Show net positions, the funding schedule and the savings from netting.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class ScheduleCommand extends DeskCommand {
  @Override
  int run(Desk desk, DeskRules rules) {
    Schedule schedule = desk.schedule();
    printJson(ScheduleJson.write(schedule.dues()));
    ScheduleView view = new ScheduleView(new Amounts(rules.scales()));
    print(view.dues(schedule.dues(), schedule));
    for (var savings : schedule.savings().entrySet()) {
      print("");
      print("value date " + savings.getKey());
      print(view.savings(savings.getValue()));
    }
    return DONE;
  }
}
