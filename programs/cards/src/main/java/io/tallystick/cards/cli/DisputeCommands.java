package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.dispute.Arbitrations;
import io.tallystick.cards.dispute.CaseState;
import io.tallystick.cards.dispute.DisputeReads;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.dispute.Sale;
import io.tallystick.cards.file.DisputeRecord;
import io.tallystick.cards.file.Tcf;
import io.tallystick.cards.file.WireNames;
import io.tallystick.cards.presentment.Original;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code disputes}, {@code dispute} and {@code dispute decide}. */
final class DisputeCommands {
  private static final Pattern ARN = Pattern.compile("[0-9]{" + Tcf.ARN_DIGITS + "}");
  private static final Pattern CASE = Pattern.compile("(" + ARN + ")/(" + DisputeRecord.NAME + ")");

  private DisputeCommands() {}

  @Command(
      description = "List open cases by deadline. Arbitrations have none and come last.",
      footer = {
        "",
        "Examples:",
        "  ./${COMMAND-FULL-NAME}",
        "  ./${COMMAND-FULL-NAME} --member A --due-within 45"
      })
  static final class ListOpen extends LedgerCommand {
    @Option(
        names = "--member",
        paramLabel = "M",
        description = "Only cases with this issuer or acquirer.")
    String member;

    @Option(
        names = "--due-within",
        paramLabel = "DAYS",
        description =
            "Only cases whose last day is at most this many days ahead; 0 is today, in UTC.")
    Integer dueWithinDays;

    ListOpen(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      if (dueWithinDays != null && dueWithinDays < 0) {
        throw usage("--due-within takes 0 or more days");
      }
      LocalDate today = CaseState.day(context.clock().instant());
      Predicate<CaseState> isWanted = isOfMember(ledger).and(state -> isDue(state, today));
      print(DisputeView.cases(new DisputeReads(ledger).open(today, isWanted), today));
      return DONE;
    }

    private Predicate<CaseState> isOfMember(Ledger ledger) {
      if (member == null) {
        return any -> true;
      }
      String code = member.toUpperCase(Locale.ROOT);
      if (new Catalogue(ledger)
          .membersAsOf(Long.MAX_VALUE).stream().noneMatch(one -> one.code().equals(code))) {
        throw TallystickException.of(
            ErrorKind.NOT_FOUND, "member_unknown", code + " is not a member: see members.csv");
      }
      return state -> state.step().issuer().equals(code) || state.step().acquirer().equals(code);
    }

    private boolean isDue(CaseState state, LocalDate today) {
      return dueWithinDays == null
          || state
              .lastDay()
              .filter(last -> !last.isAfter(today.plusDays(dueWithinDays)))
              .isPresent();
    }
  }

  @Command(
      description = "Show a sale's cases with all their steps.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 74000006316000000000017"})
  static final class Show extends LedgerCommand {
    @Parameters(paramLabel = "ARN", description = "The sale's 23 digits, or ARN/CASE.")
    String arn;

    Show(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      Matcher ofCase = CASE.matcher(arn);
      String digits = ofCase.matches() ? ofCase.group(1) : arn;
      if (!ARN.matcher(digits).matches()) {
        throw usage(
            "name a sale by the 23 digits of its ARN; cards dispute list lists the open cases");
      }
      Sale sale = new DisputeReads(ledger).sale(digits);
      Listing cases =
          DisputeView.cases(sale.cases().values(), CaseState.day(context.clock().instant()));
      Listing steps = DisputeView.steps(sale);
      if (connection.isJson()) {
        ObjectNode json = json(digits, sale);
        json.set("cases", cases.json());
        print(json.set("steps", steps.json()));
        return DONE;
      }
      print(headline(sale));
      if (!sale.steps().isEmpty()) {
        print(cases);
        print("");
        print(steps);
      }
      return DONE;
    }

    private static String headline(Sale sale) {
      Original original = sale.original();
      String state =
          sale.isReversed()
              ? "reversed"
              : Money.format(sale.remainder(), sale.currency()) + " not disputed";
      return "%s of %s %s, issuer %s, acquirer %s, cleared %s: %s"
          .formatted(
              WireNames.of(original.kind()),
              Money.format(sale.amount(), sale.currency()),
              sale.currency(),
              original.issuer(),
              original.acquirer(),
              CaseState.day(original.principal().time()),
              state);
    }

    private static ObjectNode json(String arn, Sale sale) {
      Original original = sale.original();
      return JsonNodeFactory.instance
          .objectNode()
          .put("arn", arn)
          .put("kind", WireNames.of(original.kind()))
          .put("issuer", original.issuer())
          .put("acquirer", original.acquirer())
          .put("cleared", CaseState.day(original.principal().time()).toString())
          .put("currency", sale.currency())
          .put("amount", Long.toString(sale.amount()))
          .put("remainder", Long.toString(sale.remainder()))
          .put("reversed", sale.isReversed());
    }
  }

  @Command(
      description = {
        "End an arbitration: MEMBER gets the contested amount, and the other party pays the fee.",
        "A second person approves it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 74000006316000000000017/C-1 A"})
  static final class Decide extends LedgerCommand {
    @Parameters(
        index = "0",
        paramLabel = "ARN/CASE",
        description = "As cards dispute list names it.")
    String name;

    @Parameters(index = "1", paramLabel = "MEMBER", description = "The winner.")
    String winner;

    @Mixin final RequestOptions waiting = new RequestOptions();

    Decide(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      Matcher parts = CASE.matcher(name);
      if (!parts.matches()) {
        throw usage(
            "a case is named as cards dispute list does: the ARN's 23 digits, a slash, the case");
      }
      Arbitrations.Decided decided =
          new Arbitrations(ledger)
              .decide(parts.group(1), parts.group(2), winner.toUpperCase(Locale.ROOT), who());
      DisputeStep step = decided.step();
      if (connection.isJson()) {
        print(
            JsonNodeFactory.instance
                .objectNode()
                .put("arn", step.record().arn())
                .put("case", step.record().reference())
                .put("winner", step.party())
                .put("outcome", WireNames.of(decided.outcome())));
      } else {
        print(
            sentence(
                decided.outcome(),
                "%s gets %s; %s pays a fee of %s"
                    .formatted(
                        step.party(), DisputeView.amount(step.record().amount(), step.record()),
                        step.otherParty(), DisputeView.amount(step.fee(), step.record()))));
      }
      return waiting.exitCode(decided.outcome().isWaiting());
    }
  }
}
