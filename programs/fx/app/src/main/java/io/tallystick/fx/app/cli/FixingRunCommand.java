package io.tallystick.fx.app.cli;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.event.BilateralEvent;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.round.BilateralRound;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.BilateralTasks;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.console.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;

/** {@code fixing run}. */
@Command(
    description = {
      "Do what is due at a bank's own desk, once: book payables and receivables, apply receipts, write our MT300 and MT370 into messages/, and request or book orders.",
      "Then list the tasks that wait for a person. fx serve does the same continuously."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class FixingRunCommand extends DeskCommand {
  private static final int LINES_MAX = 50;

  private final List<String> done = new ArrayList<>();
  private final List<String> files = new ArrayList<>();
  private final List<String> refused = new ArrayList<>();

  private record Answer(
      List<String> done, List<String> files, List<String> refused, List<ShownTask> tasks) {}

  private record ShownTask(
      String code,
      String counterparty,
      String subject,
      String text,
      Optional<String> deadline,
      List<BilateralTask.Remedy> remedies,
      List<String> payables) {
    static ShownTask of(BilateralTask task) {
      return new ShownTask(
          task.code(),
          task.counterparty(),
          task.subject(),
          task.text(),
          task.deadline().map(Instant::toString),
          task.remedies(),
          task.payables());
    }
  }

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    PayableOrders payables = new PayableOrders(Desks.own(desk));
    MemberMoney money = payables.money();
    new ForwardCredits(context.clock()).bookDue(money, rules.banks());
    desk.catchUp();
    BilateralRound round =
        new BilateralRound(
            payables,
            new BilateralRound.Folders(place.bank(), place.messages()),
            new Collector(),
            who());
    for (Attempts.Work part : round.parts()) {
      part.run();
    }
    List<BilateralTask> tasks =
        BilateralTasks.of(payables.desk(), new PayableWaits(payables.desk(), money));
    printJson(new Answer(done, files, refused, tasks.stream().map(ShownTask::of).toList()));
    printSome(done, List::of);
    printSome(files, file -> List.of("written: " + file));
    printSome(refused, List::of);
    print("tasks: " + tasks.size());
    printSome(tasks, FixingRunCommand::lines);
    return refused.isEmpty() ? DONE : REFUSED;
  }

  private <T> void printSome(List<T> all, Function<T, List<String>> lines) {
    all.stream().limit(LINES_MAX).flatMap(one -> lines.apply(one).stream()).forEach(this::print);
    if (all.size() > LINES_MAX) {
      print("--json shows " + (all.size() - LINES_MAX) + " more");
    }
  }

  private static List<String> lines(BilateralTask task) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "  "
            + task.code()
            + ": "
            + task.text()
            + task.deadline().map(time -> " (cut-off " + time + ')').orElse(""));
    task.remedies()
        .forEach(
            one -> lines.add("    if " + one.when() + ": " + Task.line(one.words(), List.of())));
    return lines;
  }

  private final class Collector implements BilateralRound.Log {
    @Override
    public void booked(BilateralEvent event) {
      done.add(event.text());
    }

    @Override
    public void written(Path file) {
      files.add(file.toString());
    }

    @Override
    public void ordered(PayOut payOut, Path file) {
      done.add("The order " + payOut.key() + " is booked.");
      written(file);
    }

    @Override
    public void awaitsApproval(PayOut payOut) {
      // The tasks list it.
    }

    @Override
    public void refused(PayOut payOut, TallystickException reason) {
      if (!Wait.isCode(reason.code())) {
        refused.add("the order " + payOut.key() + " is refused: " + Failures.line(reason));
      }
    }

    @Override
    public void notWritten(PayOut payOut, String cause) {
      refused.add(
          "the order " + payOut.key() + " is booked, but its file cannot be written: " + cause);
    }
  }
}
