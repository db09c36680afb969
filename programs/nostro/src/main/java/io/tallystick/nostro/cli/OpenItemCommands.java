package io.tallystick.nostro.cli;

import io.tallystick.base.TerminalText;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that end open items. A second person approves each. */
final class OpenItemCommands {
  private static final String APPROVAL = "A second person approves it.";

  private OpenItemCommands() {}

  /** A command about one open item. */
  private abstract static class About extends BankCommand {
    @Parameters(
        index = "0",
        paramLabel = "ENTRY",
        description = "Its name in bank item list or bank reconcile.")
    String entry;

    @Mixin final RequestOptions waiting = new RequestOptions();

    @Override
    protected final int run(Ledger ledger) {
      new ForwardCredits(context.clock()).bookDue(program.money(ledger), program.tables(ledger));
      OpenItems items = OpenItems.holding(program.money(ledger), program.tables(ledger), entry);
      String currency = items.nostro().currency();
      Optional<OpenItem> item = items.find(entry);
      String what =
          item.filter(one -> one.amount() != 0 && one.kind() != ItemKind.CONFLICT)
              .map(one -> Money.named(Math.abs(one.amount()), currency))
              .orElse(entry);
      PaymentOutcome outcome = decide(new ItemDecisions(items, who()), currency);
      if (outcome == PaymentOutcome.DONE && decidesDay()) {
        new ForwardCredits(context.clock()).bookDue(program.money(ledger), program.tables(ledger));
      }
      // These commands have no JSON form: they print text with --json too.
      Stream.concat(
              Stream.of(sentence(outcome, what)),
              Stream.concat(details(outcome), item.flatMap(this::hint).stream()))
          .forEach(line -> context.out().println(TerminalText.of(line)));
      return waiting.exitCode(outcome.isWaiting());
    }

    /** Whether the decision leaves a difference to book. */
    boolean decidesDay() {
      return false;
    }

    Stream<String> details(PaymentOutcome outcome) {
      return Stream.of();
    }

    abstract PaymentOutcome decide(ItemDecisions decisions, String currency);

    /** The operator's next step, if there is one. */
    Optional<String> hint(OpenItem item) {
      return Optional.empty();
    }
  }

  @Command(
      description = {
        "Book an open credit or debit to a member, to NETWORK (charges, interest), or as a SWEEP.",
        "A credit replaces the member's equal manual pay-in if that still waits.",
        APPROVAL
      },
      footer = {
        "",
        "Examples:",
        "  ./${COMMAND-FULL-NAME} ENTRY A",
        "  ./${COMMAND-FULL-NAME} ENTRY NETWORK --amount 2.50"
      })
  static final class Assign extends About {
    @Parameters(
        index = "1",
        paramLabel = "MEMBER",
        description = "The member's short name, NETWORK or SWEEP.")
    String member;

    @Option(
        names = "--amount",
        paramLabel = "PART",
        description = "Book only this part, without a sign; the rest stays open.")
    String part;

    @Option(
        names = "--further",
        description =
            "It is a further payment: book it besides the member's equal pay-in, order or draw.")
    boolean isFurther;

    @Override
    PaymentOutcome decide(ItemDecisions decisions, String currency) {
      ItemDecisions chosen = isFurther ? decisions.further() : decisions;
      return part == null
          ? chosen.assign(entry, member)
          : chosen.assign(entry, member, amount(part, currency));
    }

    @Override
    Optional<String> hint(OpenItem item) {
      if (part == null
          && item.amount() < 0
          && !item.member().isEmpty()
          && !item.member().equalsIgnoreCase(member)) {
        return Optional.of(
            "Warning: this debit seems to belong to %s, not to %s. Do not approve a mistake; bank item reopen undoes one."
                .formatted(item.member(), member));
      }
      if (item.kind() == ItemKind.GAP && item.amount() == 0) {
        return Optional.of(
            "%s gets %s, and the opposite debit is a new item. Dismiss the gap once all its credits are assigned."
                .formatted(member, part));
      }
      return Optional.ofNullable(part)
          .map(one -> "Of this, " + one + " is for " + member + "; any rest is a new item.");
    }
  }

  @Command(
      description = {
        "Match an open item with others that cancel it out or report the same payment, with a manual"
            + " pay-in, a draw of collateral, or an order. The difference to an order is booked to"
            + " the network as charges.",
        APPROVAL
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ENTRY bank-17"})
  static final class Match extends About {
    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "REFERENCE",
        description = "Other items, or the reference of a pay-in, a draw or an order.")
    List<String> references;

    @Override
    PaymentOutcome decide(ItemDecisions decisions, String currency) {
      return decisions.match(entry, references);
    }
  }

  @Command(
      description = {
        "Discard a wrong notice and reverse its credit, leave a booking day as it is booked, or confirm"
            + " that nothing is missing in a gap.",
        APPROVAL
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ENTRY"})
  static final class Dismiss extends About {
    @Option(
        names = "--corrected",
        description = "The member's account was corrected manually: leave it unchanged.")
    boolean isCorrected;

    @Override
    PaymentOutcome decide(ItemDecisions decisions, String currency) {
      return decisions.dismiss(entry, isCorrected);
    }
  }

  @Command(
      description = {
        "Name the statements that make up a booking day, book an entry that may be a duplicate, or make"
            + " a credit available before its value date.",
        APPROVAL
      },
      footer = {
        "",
        "Examples:",
        "  ./${COMMAND-FULL-NAME} ENTRY",
        "  ./${COMMAND-FULL-NAME} ENTRY S7 S9"
      })
  static final class Accept extends About {
    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "STATEMENT",
        description =
            "All statements of the day that count, as bank statement list names them (default: the"
                + " newcomer, and those of its format that it does not contradict).")
    List<String> statements = List.of();

    private List<String> difference = List.of();

    @Override
    PaymentOutcome decide(ItemDecisions decisions, String currency) {
      difference = decisions.difference(entry, statements);
      return statements.isEmpty() ? decisions.accept(entry) : decisions.accept(entry, statements);
    }

    @Override
    boolean decidesDay() {
      return !difference.isEmpty();
    }

    @Override
    Stream<String> details(PaymentOutcome outcome) {
      return decidesDay() && outcome.isWaiting()
          ? Stream.concat(
              difference.stream(),
              Stream.of("After the approval, serve or bank import books the difference."))
          : difference.stream();
    }

    @Override
    Optional<String> hint(OpenItem item) {
      return item.kind() == ItemKind.CONFLICT && !decidesDay()
          ? Optional.of("Then load the statement's file again to book it.")
          : Optional.empty();
    }
  }

  @Command(
      description = {
        "Make a pay-in, an assigned or a matched entry an open item again, or cancel a manual pay-in"
            + " by its reference. What a member has spent of it becomes a debt.",
        APPROVAL
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ENTRY"})
  static final class TakeBack extends About {
    @Override
    PaymentOutcome decide(ItemDecisions decisions, String currency) {
      return decisions.takeBack(entry);
    }
  }
}
