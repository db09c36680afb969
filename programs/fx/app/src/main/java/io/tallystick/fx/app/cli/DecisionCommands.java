package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.Decisions;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands of a bank's own desk that a second person approves. */
final class DecisionCommands {
  private static final String APPROVED = "A second person approves it.";
  private static final String FIXING = "Such as B/N260107-1.";

  private DecisionCommands() {}

  abstract static class Decision extends DeskCommand {
    @Mixin final RequestOptions waiting = new RequestOptions();

    private record Answer(String outcome) {}

    abstract PaymentOutcome decide(Desk desk, Decisions decisions);

    /** The state after the step, as a sentence without a full stop. */
    abstract String done();

    @Override
    final int run(Desk desk, DeskRules rules) {
      PaymentOutcome outcome = decide(desk, Desks.own(desk).decisions());
      printJson(new Answer(ProgramJson.code(outcome)));
      print(outcome.isWaiting() ? WAITS : done());
      return waiting.exitCode(outcome.isWaiting());
    }
  }

  private abstract static class OnFixing extends Decision {
    @Parameters(index = "0", paramLabel = "FIXING", description = FIXING)
    String fixing;

    final FixingName name() {
      return FixingName.parse(fixing);
    }
  }

  private abstract static class OnReceipt extends Decision {
    @Parameters(index = "0", paramLabel = "ITEM", description = "As fx bank item list shows it.")
    String item;
  }

  @Command(
      description = {
        "At a bank's own desk, state that the counterparty has confirmed our latest version of a trade by telephone.",
        "That version may be an amendment or a cancellation. " + APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17"})
  static final class Affirm extends Decision {
    @Parameters(paramLabel = "ID", description = "Our side, such as A/17.")
    String id;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      BilateralDesk own = Desks.own(desk);
      TradeView ours = own.affirmations().ourStanding(find(desk, id));
      own.refusals().warnings(ours).forEach(this::print);
      return own.affirmations().affirm(ours);
    }

    @Override
    String done() {
      return "the latest version of " + id + " is confirmed";
    }
  }

  @Command(
      description = {
        "At a bank's own desk, accept that a confirmation's settlement terms differ from our tables, which still apply.",
        "This covers every trade of the counterparty with the same difference. " + APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17"})
  static final class Accept extends Decision {
    @Parameters(paramLabel = "ID", description = "Our side, such as A/17.")
    String id;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return Desks.own(desk).terms().accept(find(desk, id));
    }

    @Override
    String done() {
      return "no difference in settlement terms holds " + id;
    }
  }

  @Command(
      description = {
        "At a bank's own desk, change where a trade without an order settles, or take it out of its nets.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17 cls"})
  static final class Route extends Decision {
    @Parameters(index = "0", paramLabel = "ID", description = "Our side, such as A/17.")
    String id;

    @Parameters(index = "1", paramLabel = "SYSTEM", description = "here, gross, cls or other.")
    String system;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return Desks.own(desk).terms().route(find(desk, id), system(), isGross());
    }

    private boolean isGross() {
      return system.equalsIgnoreCase("gross");
    }

    private SettlementSystem system() {
      return isGross() ? SettlementSystem.HERE : SettlementSystem.parse("SYSTEM", system);
    }

    @Override
    String done() {
      return id + " settles " + (isGross() ? "gross" : system().text());
    }
  }

  @Command(
      description = {
        "State that the counterparty has agreed a net, in place of its MT370, or a gross payable whose opposite was written off.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/N260107-1"})
  static final class Agree extends OnFixing {
    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.agree(name());
    }

    @Override
    String done() {
      return fixing + " is agreed";
    }
  }

  @Command(
      description = {
        "Void nets or gross amounts that have no order yet. Their trades are booked again, and keep their receipts.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/N260107-1 B/N260107-2"})
  static final class VoidFixings extends Decision {
    @Parameters(
        paramLabel = "FIXING",
        arity = "1..*",
        description = FIXING + " Name a date's nets together to make them one.")
    List<String> fixings;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.voidFixings(fixings.stream().map(FixingName::parse).toList());
    }

    @Override
    String done() {
      return "void: " + String.join(", ", fixings);
    }
  }

  @Command(
      description = {
        "Let payables exceed the counterparty's limit, go to an overdue counterparty, or leave although they may rebook a paid trade.",
        APPROVED + " The approval covers the named payables, and the overdue amount that it states."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/N260107-1"})
  static final class Release extends Decision {
    @Parameters(paramLabel = "FIXING", arity = "1..*", description = FIXING)
    List<String> fixings;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.release(fixings.stream().map(FixingName::parse).toList());
    }

    @Override
    String done() {
      return "no limit holds the orders of " + String.join(", ", fixings);
    }
  }

  @Command(
      description = {
        "State that the counterparty has agreed to set a changed trade's refund off against the trade that rebooks it.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/T18-1 B/T17-2"})
  static final class SetOff extends Decision {
    @Parameters(index = "0", paramLabel = "PAYABLE", description = "Such as B/T18-1.")
    String payable;

    @Parameters(index = "1", paramLabel = "RECEIVABLE", description = "Such as B/T17-2.")
    String receivable;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.setOffs().request(FixingName.parse(payable), FixingName.parse(receivable));
    }

    @Override
    String done() {
      return payable + " is set off against " + receivable;
    }
  }

  @Command(
      description = {"Write off the open rest of receivables or payables.", APPROVED},
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/N260107-1 EUR C/T17-1 USD"})
  static final class WriteOff extends Decision {
    @Parameters(index = "0", paramLabel = "FIXING", description = FIXING)
    String fixing;

    @Parameters(index = "1", paramLabel = "CURRENCY", description = "The currency of its amount.")
    String currency;

    @Parameters(index = "2..*", paramLabel = "MORE", description = "Further such pairs.")
    List<String> more = new ArrayList<>();

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      require(more.size() % 2 == 0, "name a currency after each fixing, as in B/N260107-1 EUR");
      return decisions.writeOffs().ofLegs(legs());
    }

    private List<Map.Entry<FixingName, String>> legs() {
      List<String> words = Stream.concat(Stream.of(fixing, currency), more.stream()).toList();
      return IntStream.range(0, words.size() / 2)
          .mapToObj(
              at ->
                  Map.entry(
                      FixingName.parse(words.get(2 * at)),
                      words.get(2 * at + 1).toUpperCase(Locale.ROOT)))
          .toList();
    }

    @Override
    String done() {
      return legs().stream()
          .map(one -> "the %s of %s is written off".formatted(one.getValue(), one.getKey()))
          .collect(Collectors.joining("; "));
    }
  }

  @Command(
      description = {
        "Settle receivables or payables with a counterparty's entry, as far as it goes. A rest stays open.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ITEM B/N260107-1"})
  static final class Apply extends OnReceipt {
    @Parameters(index = "1..*", arity = "1..*", paramLabel = "FIXING", description = FIXING)
    List<String> fixings;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.apply(item, fixings.stream().map(FixingName::parse).toList());
    }

    @Override
    String done() {
      return item + " is applied to " + String.join(", ", fixings);
    }
  }

  @Command(
      description = {
        "Pay the rest of a counterparty's credit back, by a payable of its own. A debit becomes a receivable.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ITEM"})
  static final class Repay extends OnReceipt {
    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.repay(item);
    }

    @Override
    String done() {
      return item + " is to be repaid: see fx fixing list";
    }
  }

  @Command(
      description = {
        "Keep the rest of a counterparty's credit, or bear that of a debit.",
        APPROVED
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ITEM"})
  static final class WriteOffReceipt extends Decision {
    @Parameters(paramLabel = "ITEM", arity = "1..*", description = "As fx bank item list shows it.")
    List<String> items;

    @Override
    PaymentOutcome decide(Desk desk, Decisions decisions) {
      return decisions.writeOffs().ofReceipts(items);
    }

    @Override
    String done() {
      return "written off: " + String.join(", ", items);
    }
  }
}
