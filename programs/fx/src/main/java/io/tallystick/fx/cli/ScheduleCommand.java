package io.tallystick.fx.cli;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.net.Schedule;
import io.tallystick.fx.net.ScheduleJson;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.ScheduleView;
import io.tallystick.program.cli.ProgramContext;
import picocli.CommandLine.Command;

/** {@code schedule show}. */
@Command(
    description = "Show net positions, the funding schedule and the savings from netting.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class ScheduleCommand extends DeskCommand {
  ScheduleCommand(ProgramContext context) {
    super(context);
  }

  @Override
  int run(Desk desk, DeskRules rules) {
    Schedule schedule = desk.schedule();
    if (connection.isJson()) {
      print(ScheduleJson.write(schedule.dues()));
      return DONE;
    }
    ScheduleView view = new ScheduleView(new Amounts(rules.scales()));
    view.dues(schedule.dues(), schedule).print(context.out());
    schedule
        .savings()
        .forEach(
            (valueDate, savings) -> {
              print("");
              print("value date " + valueDate);
              view.savings(savings).print(context.out());
            });
    return DONE;
  }
}
