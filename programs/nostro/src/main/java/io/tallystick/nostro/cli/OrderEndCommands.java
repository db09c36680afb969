package io.tallystick.nostro.cli;

import io.tallystick.nostro.desk.RefundedFiles;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.orderbook.Recalls;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.OperatorDecisions.Ending;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that recall a payment order, or end it without a message from the bank. */
final class OrderEndCommands {
  private OrderEndCommands() {}

  private abstract static class About extends BankCommand {
    @Parameters(
        index = "0",
        paramLabel = "ORDER",
        description = "Its name or pay-out as bank order list shows them, or its reference.")
    String order;

    @Mixin final RequestOptions waiting = new RequestOptions();

    @Override
    protected final int run(Ledger ledger) throws IOException {
      return end(ledger, program.money(ledger));
    }

    /** Returns the exit code. */
    abstract int end(Ledger ledger, MemberMoney money) throws IOException;

    final Placed placed(MemberMoney money) {
      return OrderBook.of(money)
          .called(order)
          .orElseThrow(
              () ->
                  ProgramError.ORDER_NOT_FOUND.error(
                      "no order that was sent is named " + order + ": bank order list lists them"));
    }

    /**
     * Ends a pay-out that waits after a recovery.
     *
     * @return the exit code; empty if the order is no such pay-out
     */
    final Optional<Integer> endForgotten(
        Ledger ledger,
        MemberMoney money,
        Ending ending,
        BiFunction<ForgottenDecisions, Undecided, PaymentOutcome> decision,
        String done) {
      ForgottenPayOuts payOuts = OrderBook.of(money).forgotten().payOuts();
      payOuts.update();
      Optional<Undecided> found = payOuts.decisions().called(order);
      if (found.isPresent()) {
        ForgottenDecisions decisions = new ForgottenDecisions(money, program.tables(ledger));
        return Optional.of(
            report(found.get().terms().key(), decision.apply(decisions, found.get()), done));
      }
      Optional<String> ended = payOuts.decisions().ended(order, ending);
      // A reference alone may also be that of another member's order.
      if (ended.isEmpty() || isOnLedger(money)) {
        return Optional.empty();
      }
      return Optional.of(report(ended.get(), PaymentOutcome.DONE_BEFORE, done));
    }

    private boolean isOnLedger(MemberMoney money) {
      return OrderBook.of(money).called(order).isPresent()
          || new OrderRequests(money)
              .unpaid().stream().anyMatch(one -> one.order().reference().equals(order));
    }

    final int report(String payOut, PaymentOutcome outcome, String done) {
      printJson(new UndecidedView.Decided(payOut, ProgramJson.code(outcome)));
      print(outcome.isWaiting() ? WAITS : payOut + ' ' + done);
      return waiting.exitCode(outcome.isWaiting());
    }
  }

  @Command(
      description = {
        "Withdraw a pay-out whose money has not moved. Its reference is used up.",
        "A second person approves it if the pay-out waits after a recovery."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ORDER"})
  static final class Withdraw extends About {
    @Override
    int end(Ledger ledger, MemberMoney money) {
      return endForgotten(
              ledger,
              money,
              Ending.WITHDRAWN,
              (ends, payOut) -> ends.withdraw(payOut, who()),
              "is withdrawn")
          .orElseGet(() -> withdraw(money));
    }

    private int withdraw(MemberMoney money) {
      OrderRequests requests = new OrderRequests(money);
      String payOut = requests.called(order);
      return report(payOut, requests.withdraw(payOut, who()), "is withdrawn");
    }
  }

  @Command(
      description = {
        "End an order as rejected and refund it, once the bank has confirmed that it will not pay.",
        "A second person approves it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ORDER"})
  static final class Reject extends About {
    @Option(
        names = "--folder",
        paramLabel = "DIR",
        description =
            "The program's folder, from which the order's file is set aside (default: ${DEFAULT-VALUE}).")
    Path folder;

    Reject(Path folder) {
      this.folder = folder;
    }

    @Override
    int end(Ledger ledger, MemberMoney money) throws IOException {
      Placed placed = placed(money);
      PaymentOutcome outcome = new OrderDecisions(money).reject(placed, who());
      // The approval refunds at once, and no server may be running then.
      if (new RefundedFiles(money, folder.resolve("bank")).setAside(placed)
          && outcome.isWaiting()) {
        ledger.warn("if the rejection is not approved, repeat the pay-out to get its file again");
      }
      return report(placed.payOut(), outcome, "is rejected and refunded");
    }
  }

  @Command(
      description = {
        "End a debited order as executed: close its recall, and reverse a refund that the bank will not credit."
            + " After a recovery, book a pay-out without a nostro account that the bank has made.",
        "A second person approves it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ORDER"})
  static final class Confirm extends About {
    @Override
    int end(Ledger ledger, MemberMoney money) {
      return endForgotten(
              ledger, money, Ending.PAID, ForgottenDecisions::confirm, "is booked as paid")
          .orElseGet(() -> confirm(money));
    }

    private int confirm(MemberMoney money) {
      Placed placed = placed(money);
      PaymentOutcome outcome = new OrderDecisions(money).confirm(placed, who());
      return report(placed.payOut(), outcome, "is executed");
    }
  }

  @Command(
      description = {
        "Ask the settlement bank to cancel or return an order (camt.056). This refunds nothing by itself.",
        "A second person approves it, and the server then writes the recall into bank/out/."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ORDER"})
  static final class Recall extends About {
    @Override
    int end(Ledger ledger, MemberMoney money) {
      Placed placed = placed(money);
      PaymentOutcome outcome = Recalls.approved(money).request(placed, who());
      return report(placed.payOut(), outcome, "has an open recall");
    }
  }
}
