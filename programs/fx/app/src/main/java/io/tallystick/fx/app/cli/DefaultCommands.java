package io.tallystick.fx.app.cli;

import io.tallystick.fx.club.defaults.DefaultProcedure;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.defaults.Offer;
import io.tallystick.fx.club.defaults.Payable;
import io.tallystick.fx.club.defaults.Shortfall;
import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.club.event.defaults.Quote;
import io.tallystick.fx.club.funding.DeskPayments;
import io.tallystick.fx.club.funding.MissingCash;
import io.tallystick.fx.club.report.DefaultsView;
import io.tallystick.fx.club.report.NextSteps;
import io.tallystick.fx.club.report.NextSteps.Step;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for a bank that does not pay. */
final class DefaultCommands {
  private DefaultCommands() {}

  private static NextSteps nextSteps(DeskRules rules) {
    return new NextSteps(
        new Amounts(rules.scales()),
        words -> Stream.concat(Stream.of("fx"), Stream.of(words)).toList());
  }

  private static String line(Step step) {
    return "./tallystick " + String.join(" ", step.words());
  }

  private static List<String> next(Defaulter bank, DeskRules rules) {
    return nextSteps(rules).of(bank).stream().map(DefaultCommands::line).toList();
  }

  /** The state of a bank in default, then its next steps. */
  private static List<String> lines(Defaulter bank, DeskRules rules) {
    NextSteps next = nextSteps(rules);
    return Stream.concat(
            Stream.of(next.title(bank)),
            next.of(bank).stream().map(step -> "  " + step.label() + ": " + line(step)))
        .toList();
  }

  @Command(
      description =
          "Show banks in default with the next step, loss shares, and what each bank can be paid.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class Show extends ClubCommand {
    private record Answer(
        Listing<?> defaulters,
        Listing<?> shares,
        Listing<?> balances,
        Map<String, String> missing) {}

    @Override
    int runAtClub(ClubDesk desk, DeskRules rules) {
      DefaultProcedure defaults = desk.defaults();
      List<Defaulter> banks = defaults.status().defaulters();
      Amounts amounts = new Amounts(rules.scales());
      Listing<Claim> claims = DefaultsView.claims(defaults.book().claims(), amounts);
      Listing<Payable> payable = DefaultsView.payable(defaults.payOuts().payable(), amounts);
      SortedMap<String, Long> missing = defaults.payOuts().missing();
      Map<String, String> lacking = new TreeMap<>();
      missing.forEach((currency, amount) -> lacking.put(currency, Long.toString(amount)));
      printJson(
          new Answer(
              DefaultsView.defaulters(banks).field("next", bank -> next(bank, rules)),
              claims,
              payable,
              lacking));
      if (banks.isEmpty()) {
        print("no bank is in default");
      }
      banks.forEach(bank -> lines(bank, rules).forEach(this::print));
      defaults.book().held().stream()
          .filter(date -> defaults.shortfalls(date).stream().noneMatch(Shortfall::keepsOpen))
          .forEach(date -> print("ready to close: ./tallystick fx value-date close " + date));
      for (String currency : missing.keySet()) {
        long swept =
            rules
                .banks()
                .payingFrom(currency, Nostro.Use.FX)
                .map(
                    one ->
                        new NostroAccount(new ClubBank(desk).money(ledger()), one)
                            .sweptAt(Ledger.NOW))
                .map(all -> Math.max(0, Math.min(all, missing.get(currency))))
                .orElse(0L);
        if (swept > 0) {
          print(amounts.named(swept, currency) + " of the members' money is in the sweep account");
        }
        if (swept == missing.get(currency)) {
          continue;
        }
        String amount = amounts.named(missing.get(currency) - swept, currency);
        print(
            MissingCash.amongSeveral(rules.banks(), currency, amount)
                .map(one -> "the nostro account " + one.what() + ". " + one.remedy())
                .orElse(
                    "the nostro account lacks " + amount + ", which the network has to pay in"));
      }
      if (!claims.isEmpty()) {
        print(claims.table());
      }
      if (!payable.isEmpty()) {
        print(payable.table());
      }
      return DONE;
    }
  }

  /** An order that a second person approves. */
  private abstract static class OrderCommand extends ClubCommand {
    @Parameters(index = "0", paramLabel = "BANK", description = "The bank in default.")
    String bank;

    @Mixin final RequestOptions waiting = new RequestOptions();

    private record Answer(String outcome, Listing<?> defaulters, Listing<?> shares) {}

    abstract PaymentOutcome request(DefaultProcedure defaults, DeskRules rules);

    @Override
    final int runAtClub(ClubDesk desk, DeskRules rules) {
      PaymentOutcome outcome = request(desk.defaults(), rules);
      // A dialog for a request states no collection, so a request that waits collects nothing.
      if (!outcome.isWaiting()) {
        new ClubBank(desk).collectDebts(ledger());
      }
      List<Defaulter> state =
          desk.defaults().status().defaulters().stream()
              .filter(one -> one.bank().equals(bank))
              .toList();
      List<Claim> claims =
          desk.defaults().book().claims().stream()
              .filter(claim -> claim.defaulter().equals(bank))
              .toList();
      Listing<Claim> shares = DefaultsView.claims(claims, new Amounts(rules.scales()));
      printJson(new Answer(ProgramJson.code(outcome), DefaultsView.defaulters(state), shares));
      if (outcome.isWaiting()) {
        print(WAITS);
        print("Once it is approved, fx serve carries it out; so does a repeat of this command.");
      } else {
        print(outcome == PaymentOutcome.DONE ? "done" : "was done before; nothing moved again");
        if (state.isEmpty()) {
          print(bank + " is in good standing");
        }
        state.forEach(one -> lines(one, rules).forEach(this::print));
        if (!claims.isEmpty()) {
          print(shares.table());
        }
      }
      return waiting.exitCode(outcome.isWaiting());
    }
  }

  /** An order that its terms identify. */
  private abstract static class Repeatable extends OrderCommand {
    @Option(
        names = "--reference",
        paramLabel = "TEXT",
        description = "Your own reference, for the note of the order.")
    String reference = "";

    final void warnOfBalances(DefaultProcedure defaults, DeskRules rules) {
      Amounts amounts = new Amounts(rules.scales());
      defaults.payOuts().payable().stream()
          .filter(one -> one.bank().equals(bank))
          .forEach(
              one ->
                  warn(
                      "%s still has %s: fx default cover can sell that to reduce the loss"
                          .formatted(bank, amounts.named(one.balance(), one.currency()))));
    }

    final String checkedReference() {
      if (!reference.isEmpty()) {
        DeskPayments.checkReference(reference);
      }
      return reference;
    }
  }

  @Command(
      description =
          "Stop a bank's trades from settling, and book its short positions as debts. Requires"
              + " approval.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} D"})
  static final class Suspend extends Repeatable {
    @Override
    PaymentOutcome request(DefaultProcedure defaults, DeskRules rules) {
      return defaults.suspend(bank, checkedReference());
    }
  }

  @Command(
      description = "End the suspension of a bank that has paid its debts. Requires approval.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} D"})
  static final class Reinstate extends Repeatable {
    @Override
    PaymentOutcome request(DefaultProcedure defaults, DeskRules rules) {
      return defaults.reinstate(bank, checkedReference());
    }
  }

  @Command(
      description = "Share a suspended bank's debt among its counterparties. Requires approval.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} D HKD"})
  static final class ShareLoss extends Repeatable {
    @Parameters(index = "1", paramLabel = "CURRENCY", description = "The missing currency.")
    String currency;

    @Override
    PaymentOutcome request(DefaultProcedure defaults, DeskRules rules) {
      PaymentOutcome outcome =
          defaults.shareLoss(bank, currency.toUpperCase(Locale.ROOT), checkedReference());
      warnOfBalances(defaults, rules);
      return outcome;
    }
  }

  @Command(
      description =
          "End the members' claims to a shared loss that will not be recovered. Requires approval.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} D HKD"})
  static final class WriteOff extends Repeatable {
    @Parameters(index = "1", paramLabel = "CURRENCY", description = "The currency of the loss.")
    String currency;

    @Option(
        names = "--leave-balances",
        description = "Let the bank keep the long balances that no cover has sold.")
    boolean leavesBalances;

    @Override
    PaymentOutcome request(DefaultProcedure defaults, DeskRules rules) {
      return defaults.writeOff(
          bank, currency.toUpperCase(Locale.ROOT), leavesBalances, checkedReference());
    }
  }

  @Command(
      description =
          "Sell a suspended bank's long balance to a liquidity provider for the currency that it"
              + " owes. Requires approval.",
      footer = {
        "",
        "Example:",
        "  ./${COMMAND-FULL-NAME} D HKD 50000.00 --provider P \\",
        "      --pair SGD/HKD --fx-rate 5 --reference c-1"
      })
  static final class Cover extends OrderCommand {
    private static final Pattern RATE = Pattern.compile("[0-9]{1,12}(\\.[0-9]{1,20})?");

    @Parameters(index = "1", paramLabel = "CURRENCY", description = "The missing currency.")
    String currency;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "What the provider pays of it.")
    String amount;

    @Option(
        names = "--provider",
        required = true,
        paramLabel = "BANK",
        description = "The member whose balance pays.")
    String provider;

    @Option(
        names = "--pair",
        required = true,
        paramLabel = "PAIR",
        description = "The missing currency and the one that is sold, in any order: EUR/USD.")
    String pair;

    @Option(
        names = "--fx-rate",
        required = true,
        paramLabel = "RATE",
        description = "The price of the pair's first currency in its second.")
    String rate;

    @Option(
        names = "--reference",
        required = true,
        paramLabel = "TEXT",
        description = "Identifies the cover, so that a repeat moves nothing.")
    String reference;

    @Option(
        names = "--rates-checked",
        description = "Accept a rate that differs from the table's by more than the haircuts.")
    boolean isRateChecked;

    @Override
    PaymentOutcome request(DefaultProcedure defaults, DeskRules rules) {
      if (!RATE.matcher(rate).matches() || new BigDecimal(rate).signum() == 0) {
        throw usage("\"" + rate + "\" is not a rate above 0, such as 1.0850");
      }
      DeskPayments.checkReference(reference);
      String code = currency.toUpperCase(Locale.ROOT);
      CurrencyPair currencies = typed(() -> CurrencyPair.parse(pair.toUpperCase(Locale.ROOT)));
      return defaults.cover(
          bank,
          new Offer(
              provider,
              code,
              minor(amount, code, rules.scales()),
              new Quote(currencies, new BigDecimal(rate)),
              reference,
              isRateChecked));
    }
  }
}
