package io.tallystick.fx.app.cli;

import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.Decisions;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.options.grammar.Noun;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.PaymentOutcome;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code payment}, for a bank's own desk. */
final class OwnPaymentCommands {
  private OwnPaymentCommands() {}

  static Noun create(ProgramContext context) {
    return noun(
        "payment",
        "Request payment runs, and stop or resume the payments to a counterparty.",
        context.verb("request", Request::new),
        context.verb("stop", Stop::new),
        context.verb("resume", Resume::new));
  }

  @Command(
      description = {
        "Request a payment run now: one approval for a currency's payables of a value date.",
        "Each order is still checked when it is booked."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} USD 2026-01-07"})
  static final class Request extends DecisionCommands.Decision {
    @Parameters(index = "0", paramLabel = "CURRENCY", description = "Of the payables.")
    String currency;

    @Parameters(index = "1", paramLabel = "DATE", description = "Their value date.")
    LocalDate valueDate;

    @Option(
        names = "--without",
        paramLabel = "NAME",
        description =
            "Leave out this payable, such as B/T17-1, until it is requested with --again.")
    List<String> without = new ArrayList<>();

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return new PayableOrders(Desks.own(desk))
          .runs()
          .request(
              currency.toUpperCase(Locale.ROOT),
              valueDate,
              without.stream().map(FixingName::parse).collect(Collectors.toSet()),
              waiting.isAgain());
    }

    @Override
    String done() {
      return "the payment run is approved";
    }
  }

  @Command(
      description = {
        "Stop all payments to a counterparty at once, without a second person.",
        "It lists the orders that have already left, which only the nostro bank can recall."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B"})
  static final class Stop extends DeskCommand {
    /** An executed order is listed this long, which covers a long weekend. */
    private static final Duration RECENT = Duration.ofDays(5);

    @Parameters(paramLabel = "BANK", description = "The counterparty.")
    String bank;

    private record Answer(String counterparty, List<Sent> orders) {}

    private record Sent(String reference, String currency, long amount, String state, String uetr) {
      static Sent of(OrderBook.Placed one) {
        return new Sent(
            one.order().reference(),
            one.order().payee().currency(),
            one.order().amount(),
            one.state().text(),
            one.name().uetr());
      }
    }

    @Override
    int run(Desk desk, DeskRules rules) {
      PayableOrders payables = new PayableOrders(Desks.own(desk));
      payables.desk().stops().stop(bank, who());
      print("all payments to " + bank + " are stopped");
      OrderBook book = OrderBook.of(payables.money());
      long fromNs = ledger().newestNs() - RECENT.toNanos();
      List<Sent> sent =
          rules.banks().nostros().stream()
              .flatMap(nostro -> book.activeSince(nostro, fromNs))
              .filter(
                  one -> one.order().payee().member().equals(bank) && !one.state().isMoneyBack())
              .map(Sent::of)
              .toList();
      printJson(new Answer(bank, sent));
      print("orders that have already left: " + sent.size());
      for (Sent one : sent) {
        Amount amount = new Amount(one.currency(), one.amount(), rules.scales().of(one.currency()));
        print(
            "  %s: %s, %s, UETR %s"
                .formatted(one.reference(), amount.text(), one.state(), one.uetr()));
      }
      return DONE;
    }
  }

  @Command(
      description = {
        "Lift the stop on the payments to a counterparty.",
        "A second person approves it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B"})
  static final class Resume extends DecisionCommands.Decision {
    @Parameters(paramLabel = "BANK", description = "The counterparty.")
    String bank;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return Desks.own(desk).stops().resume(bank);
    }

    @Override
    String done() {
      return "the payments to " + bank + " are not stopped";
    }
  }
}
