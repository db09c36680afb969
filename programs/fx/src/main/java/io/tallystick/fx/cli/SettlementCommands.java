package io.tallystick.fx.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.day.DayClose;
import io.tallystick.fx.day.DayClose.ShortBank;
import io.tallystick.fx.day.scheduled.CloseRecords;
import io.tallystick.fx.defaults.DefaultProcedure.Ended;
import io.tallystick.fx.defaults.Payable;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.funding.bank.DeskBank;
import io.tallystick.fx.funding.bank.OpenDesk;
import io.tallystick.fx.net.Due;
import io.tallystick.fx.net.ScheduleJson;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.DefaultsView;
import io.tallystick.fx.report.ScheduleView;
import io.tallystick.fx.report.WaitingView;
import io.tallystick.fx.settle.SettlementRun;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.program.cli.ForeignView;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.AccountKind.Program;
import java.time.LocalDate;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code settle} and the commands below {@code value-date}. */
final class SettlementCommands {
  private SettlementCommands() {}

  @Command(
      description = "Run one settlement of open value dates. Exit code 1 if trades remain waiting.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class Settle extends DeskCommand {
    Settle(ProgramContext context) {
      super(context);
    }

    @Override
    int run(Desk desk, DeskRules rules) {
      DeskBank bank = new DeskBank(new OpenDesk(desk, rules));
      new ForwardCredits(context.clock()).bookDue(bank.money(ledger()), bank.tables(ledger()));
      desk.catchUp();
      List<Ended> orders = desk.defaults().advance();
      SettlementRun run = desk.settle();
      bank.collectDebts(ledger());
      WaitingView view = new WaitingView(new Amounts(rules.scales()));
      List<Due> dues = run.waiting().isEmpty() ? List.of() : openDues(desk);
      if (connection.isJson()) {
        ObjectNode answer =
            JsonNodeFactory.instance.objectNode().put("settled", run.settled().size());
        answer.set("waiting", view.json(run.waiting(), dues));
        orders.forEach(one -> answer.withArrayProperty("orders").add(json(one)));
        print(answer);
      } else {
        orders.stream()
            .filter(one -> one.refusal().isEmpty())
            .forEach(one -> print("carried out: " + one.order().note()));
        print(view.text(run));
        view.table(run.waiting(), dues).ifPresent(table -> table.print(context.out()));
        if (run.waiting().stream().anyMatch(one -> one.reason().startsWith("overflows_"))) {
          print("An account is full: see ./tallystick fx posting check");
        }
        if (run.waiting().stream().anyMatch(one -> one.missing() > 0)
            && dues.stream().allMatch(due -> due.amount() == 0)) {
          print(
              "The dues of the open value dates are paid. Funds may be on hold (./tallystick fx posting check),"
                  + " or due for another date (./tallystick fx schedule show).");
        }
      }
      return run.waiting().isEmpty() ? DONE : REFUSED;
    }

    private static ObjectNode json(Ended ended) {
      ObjectNode json =
          JsonNodeFactory.instance
              .objectNode()
              .put("order", ended.order().note())
              .put("outcome", ended.refusal().isEmpty() ? "done" : "order_lapsed");
      ended.refusal().ifPresent(cause -> json.put("cause", cause.code()));
      return json;
    }

    private static List<Due> openDues(Desk desk) {
      return desk.schedule().dues().stream()
          .filter(due -> desk.openDays().contains(due.position().valueDate()))
          .toList();
    }
  }

  @Command(
      description = "Open a value date for settlement.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 2026-11-12"})
  static final class Open extends DeskCommand {
    @Parameters(paramLabel = "DATE", description = "Today or earlier, such as 2026-11-12.")
    LocalDate date;

    Open(ProgramContext context) {
      super(context);
    }

    @Override
    int run(Desk desk, DeskRules rules) {
      desk.openDay(date);
      if (connection.isJson()) {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        ArrayNode days = answer.putArray("open");
        desk.openDays().forEach(day -> days.add(day.toString()));
        print(answer);
      } else {
        print("value date " + date + " is open");
      }
      return DONE;
    }
  }

  @Command(
      description = {
        "Run a last settlement of a value date, then fail the trades that cannot settle.",
        "A bank that is short keeps the date open (exit code 1); repeat the command once it has"
            + " paid or is suspended."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 2026-11-12"})
  static final class Close extends DeskCommand {
    @Parameters(paramLabel = "DATE", description = "An open value date, such as 2026-11-12.")
    LocalDate date;

    Close(ProgramContext context) {
      super(context);
    }

    @Override
    int run(Desk desk, DeskRules rules) {
      ForeignView.warnings(ledger(), Program.FX).forEach(this::warn);
      DeskBank bank = new DeskBank(new OpenDesk(desk, rules));
      new ForwardCredits(context.clock()).bookDue(bank.money(ledger()), bank.tables(ledger()));
      CloseRecords records = new CloseRecords(ledger());
      DayClose close = records.close(new OpenDesk(desk, rules), date);
      bank.collectDebts(ledger());
      List<Payable> keptBack =
          desk.defaults().payOuts().payable().stream().filter(one -> one.keptBack() > 0).toList();
      if (connection.isJson()) {
        ObjectNode answer = json(close);
        keptBack.stream()
            .map(DefaultsView::keptBackJson)
            .forEach(answer.putArray("kept_back")::add);
        print(answer);
      } else {
        Amounts amounts = new Amounts(rules.scales());
        tell(close, amounts);
        keptBack.forEach(one -> print(DefaultsView.keptBack(one, amounts)));
        if (rules.hours().isPresent()) {
          print(
              records.hasPayOuts(desk, date)
                  ? "fx serve makes the pay-outs of this close"
                  : "no pay-outs follow this close: the next one pays long balances, or fx member pay-out does now");
        }
        if (!close.isClosed()) {
          print(
              "./tallystick fx default list shows what the others can be paid, and the next step");
        }
      }
      return close.isClosed() ? DONE : REFUSED;
    }

    private void tell(DayClose close, Amounts amounts) {
      print(
          "value date "
              + close.valueDate()
              + (close.isClosed() ? " is closed: " : " stays open: ")
              + close.lastRun().settled().size()
              + " trades settled, "
              + close.failed().size()
              + " failed");
      close
          .failed()
          .forEach(one -> print("  failed: " + one.first().id() + " and " + one.second().id()));
      for (ShortBank bank : close.shorts()) {
        print(
            "  "
                + bank.bank()
                + " is short and has to pay in "
                + amounts.named(bank.amount(), bank.currency()));
      }
      for (ShortBank bank : close.debts()) {
        print("  " + bank.bank() + " still owes " + amounts.named(bank.amount(), bank.currency()));
      }
      List<Due> dues =
          close.schedule().dues().stream()
              .filter(due -> due.amount() > 0 && due.net() != 0)
              .toList();
      if (!dues.isEmpty()) {
        print("to pay in for the remaining trades:");
        new ScheduleView(amounts).dues(dues, close.schedule()).print(context.out());
      }
    }

    private static ObjectNode json(DayClose close) {
      ObjectNode answer =
          JsonNodeFactory.instance
              .objectNode()
              .put("value_date", close.valueDate().toString())
              .put("closed", close.isClosed())
              .put("settled", close.lastRun().settled().size());
      ArrayNode failed = answer.putArray("failed");
      close.failed().forEach(one -> one.sides().forEach(side -> failed.add(side.id().toString())));
      add(close.shorts(), answer.putArray("short"));
      add(close.debts(), answer.putArray("debts"));
      return answer.setAll(ScheduleJson.write(close.schedule().dues()));
    }

    private static void add(List<ShortBank> banks, ArrayNode shorts) {
      for (ShortBank bank : banks) {
        shorts
            .addObject()
            .put("member", bank.bank())
            .put("currency", bank.currency())
            .put("amount", Long.toString(bank.amount()));
      }
    }
  }
}
