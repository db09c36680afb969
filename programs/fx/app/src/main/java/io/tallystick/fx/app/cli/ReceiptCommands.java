package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.Decisions;
import io.tallystick.fx.bilateral.rules.UnappliedEntry;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.PaymentOutcome;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for proposed matches, and for the bank's own money on its nostro accounts. */
final class ReceiptCommands {
  private ReceiptCommands() {}

  private abstract static class OnEntries extends DecisionCommands.Decision {
    @Parameters(paramLabel = "ITEM", arity = "1..*", description = "As fx receipt list shows it.")
    List<String> items;
  }

  @Command(
      description = {
        "Settle what is proposed for each of these entries.",
        "A second person approves them together."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ITEM ITEM"})
  static final class Confirm extends OnEntries {
    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return Desks.own(desk).receipts().confirm(items);
    }

    @Override
    String done() {
      return "applied: " + String.join(", ", items);
    }
  }

  @Command(
      description = {
        "Book entries as the bank's own money, which ends their proposals and holds.",
        "A second person approves them together."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ITEM"})
  static final class Dismiss extends OnEntries {
    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return Desks.own(desk).receipts().dismiss(items);
    }

    @Override
    String done() {
      return "our own money: " + String.join(", ", items);
    }
  }

  @Command(
      description =
          "List the proposed matches, or the entries that are booked as the bank's own money.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --own 2026-01-07"})
  static final class ListEntries extends DeskCommand {
    @Option(
        names = "--own",
        paramLabel = "DATE",
        description = "List the bank's own money of this value date.")
    Optional<LocalDate> ownOn = Optional.empty();

    private record Line(String entry, String currency, String amount, String what) {
      static Line of(UnappliedEntry entry, String what) {
        return new Line(
            entry.name(), entry.rest().currency(), entry.rest().units().toPlainString(), what);
      }
    }

    @Override
    int run(Desk desk, DeskRules rules) {
      BilateralDesk own = Desks.own(desk);
      List<Line> lines =
          ownOn
              .map(
                  day ->
                      own.entries().ownMoney(day).stream().map(one -> Line.of(one, one.describe())))
              .orElseGet(
                  () ->
                      own.receiptRules().proposals().values().stream()
                          .map(one -> Line.of(one.entry(), one.text())))
              .toList();
      printJson(lines);
      if (lines.isEmpty()) {
        print("no entries");
      }
      lines.forEach(one -> print(one.entry() + "  " + one.what()));
      return 0;
    }
  }
}
