package io.tallystick.cards.app.cli;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tallystick.cards.clearing.dispute.Arbitrations;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Tcf;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.util.List;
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

    @Override
    protected int run(Ledger ledger) {
      require(dueWithinDays == null || dueWithinDays >= 0, "--due-within takes 0 or more days");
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
        throw ProgramError.MEMBER_UNKNOWN.error(code + " is not a member: see members.csv");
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

    @Override
    protected int run(Ledger ledger) {
      Matcher ofCase = CASE.matcher(arn);
      String digits = ofCase.matches() ? ofCase.group(1) : arn;
      require(
          ARN.matcher(digits).matches(),
          "name a sale by the 23 digits of its ARN; cards dispute list lists the open cases");
      Sale sale = new DisputeReads(ledger).sale(digits);
      Listing<?> cases =
          DisputeView.cases(sale.cases().values(), CaseState.day(context.clock().instant()));
      Listing<?> steps = DisputeView.steps(sale);
      printJson(
          describe(digits, sale)
              .field("cases", one -> cases)
              .field("steps", one -> steps)
              .single());
      print(headline(sale));
      if (!steps.isEmpty()) {
        print(cases.table());
        print("");
        print(steps.table());
      }
      return DONE;
    }

    private static String headline(Sale sale) {
      Original original = sale.original();
      String state =
          sale.isReversed()
              ? "reversed"
              : Money.format(sale.remainder(), sale.currency()) + " not disputed";
      return "%s of %s, issuer %s, acquirer %s, cleared %s: %s"
          .formatted(
              WireNames.of(original.kind()),
              Money.named(sale.amount(), sale.currency()),
              original.issuer(),
              original.acquirer(),
              CaseState.day(original.principal().time()),
              state);
    }

    private static Listing<Sale> describe(String arn, Sale sale) {
      return Listing.of(List.of(sale))
          .field("arn", one -> arn)
          .field("kind", one -> WireNames.of(one.original().kind()))
          .field("issuer", one -> one.original().issuer())
          .field("acquirer", one -> one.original().acquirer())
          .field("cleared", one -> CaseState.day(one.original().principal().time()))
          .field("currency", Sale::currency)
          .amountField("amount", Sale::amount)
          .amountField("remainder", Sale::remainder)
          .field("reversed", Sale::isReversed);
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

    private record Answer(
        String arn, @JsonProperty("case") String reference, String winner, String outcome) {}

    @Override
    protected int run(Ledger ledger) {
      Matcher parts = CASE.matcher(name);
      require(
          parts.matches(),
          "a case is named as cards dispute list does: the ARN's 23 digits, a slash, the case");
      Arbitrations.Decided decided =
          new Arbitrations(ledger)
              .decide(parts.group(1), parts.group(2), winner.toUpperCase(Locale.ROOT), who());
      DisputeStep step = decided.step();
      DisputeRecord record = step.record();
      String outcome = WireNames.of(decided.outcome());
      printJson(new Answer(record.arn(), record.reference(), step.party(), outcome));
      String award = step.party() + " gets " + Money.named(record.amount(), record.currency());
      String fee =
          step.otherParty() + " pays a fee of " + Money.named(step.fee(), record.currency());
      print(sentence(decided.outcome(), award + "; " + fee));
      return waiting.exitCode(decided.outcome().isWaiting());
    }
  }
}
