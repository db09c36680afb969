package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.day.DayClose.ShortBank;
import io.tallystick.fx.club.defaults.DefaultProcedure.Ended;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.net.ScheduleJson;
import io.tallystick.fx.club.report.DefaultsView;
import io.tallystick.fx.club.report.ScheduleView;
import io.tallystick.fx.club.report.WaitingView;
import io.tallystick.fx.club.scheduled.CloseRecords;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.program.cli.ForeignView;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.MemberAmount;
import io.tallystick.program.ledger.AccountKind.Program;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code settle} and the commands below {@code value-date}. */
final class SettlementCommands {
  private SettlementCommands() {}

  /** The ids of both sides of each trade. */
  static List<String> ids(List<MatchedTrade> trades) {
    return trades.stream()
        .flatMap(one -> one.sides().stream())
        .map(side -> side.id().toString())
        .toList();
  }

  @Command(
      description = "Run one settlement of open value dates. Exit code 1 if trades remain waiting.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class Settle extends ClubCommand {
    private record Answer(
        int settled,
        Listing<?> waiting,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<EndedOrder> orders) {}

    private record EndedOrder(String order, String outcome, Optional<String> cause) {
      static EndedOrder of(Ended ended) {
        Optional<String> cause = ended.refusal().map(TallystickException::code);
        return new EndedOrder(
            ended.order().note(), cause.isEmpty() ? "done" : "order_lapsed", cause);
      }
    }

    @Override
    int runAtClub(ClubDesk desk, DeskRules rules) {
      ClubBank bank = new ClubBank(desk);
      new ForwardCredits(context.clock()).bookDue(bank.money(ledger()), bank.tables(ledger()));
      desk.catchUp();
      List<Ended> orders = desk.defaults().advance();
      SettlementRun run = desk.settle();
      bank.collectDebts(ledger());
      WaitingView view = new WaitingView(new Amounts(rules.scales()));
      List<Due> dues = run.waiting().isEmpty() ? List.of() : openDues(desk);
      List<EndedOrder> ended = orders.stream().map(EndedOrder::of).toList();
      if (isJson()) {
        printJson(new Answer(run.settled().size(), view.json(run.waiting(), dues), ended));
      } else {
        ended.stream()
            .filter(one -> one.cause.isEmpty())
            .forEach(one -> print("carried out: " + one.order));
        print(view.text(run));
        view.table(run.waiting(), dues).ifPresent(this::print);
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

    private static List<Due> openDues(ClubDesk desk) {
      return desk.schedule().dues().stream()
          .filter(due -> desk.openDays().contains(due.position().valueDate()))
          .toList();
    }
  }

  @Command(
      description = "Open a value date for settlement.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 2026-11-12"})
  static final class Open extends ClubCommand {
    @Parameters(paramLabel = "DATE", description = "Today or earlier, such as 2026-11-12.")
    LocalDate date;

    @Override
    int runAtClub(ClubDesk desk, DeskRules rules) {
      desk.openDay(date);
      printJson(Map.of("open", desk.openDays()));
      print("value date " + date + " is open");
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
  static final class Close extends ClubCommand {
    @Parameters(paramLabel = "DATE", description = "An open value date, such as 2026-11-12.")
    LocalDate date;

    @Override
    int runAtClub(ClubDesk desk, DeskRules rules) {
      ForeignView.warnings(ledger(), Program.FX).forEach(this::warn);
      ClubBank bank = new ClubBank(desk);
      new ForwardCredits(context.clock()).bookDue(bank.money(ledger()), bank.tables(ledger()));
      CloseRecords records = new CloseRecords(ledger());
      DayClose close = records.close(desk, date);
      bank.collectDebts(ledger());
      List<Payable> keptBack =
          desk.defaults().payOuts().payable().stream().filter(one -> one.keptBack() > 0).toList();
      printJson(json(close, keptBack));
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
        print("./tallystick fx default list shows what the others can be paid, and the next step");
      }
      return close.isClosed() ? DONE : REFUSED;
    }

    private void tell(DayClose close, Amounts amounts) {
      String state = close.valueDate() + (close.isClosed() ? " is closed" : " stays open");
      print(
          "value date %s: %s trades settled, %s failed"
              .formatted(state, close.lastRun().settled().size(), close.failed().size()));
      close
          .failed()
          .forEach(one -> print("  failed: " + one.first().id() + " and " + one.second().id()));
      for (ShortBank bank : close.shorts()) {
        String amount = amounts.named(bank.amount(), bank.currency());
        print("  " + bank.bank() + " is short and has to pay in " + amount);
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
        print(new ScheduleView(amounts).dues(dues, close.schedule()));
      }
    }

    private static Object json(DayClose close, List<Payable> keptBack) {
      return Listing.of(List.of(close))
          .field("value_date", DayClose::valueDate)
          .field("closed", DayClose::isClosed)
          .field("settled", one -> one.lastRun().settled().size())
          .field("failed", one -> ids(one.failed()))
          .field("short", one -> amounts(one.shorts()))
          .field("debts", one -> amounts(one.debts()))
          .field("nets", one -> ScheduleJson.write(one.schedule().dues()).get("nets"))
          .field("kept_back", one -> keptBack.stream().map(DefaultsView::keptBackJson).toList())
          .single();
    }

    private static List<MemberAmount> amounts(List<ShortBank> banks) {
      return banks.stream()
          .map(one -> new MemberAmount(one.bank(), one.currency(), one.amount()))
          .toList();
    }
  }
}
