package io.tallystick.fx.app.cli;

import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.desk.Decisions;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.item.FundingRequest;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Funding;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.options.grammar.Noun;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.file.CreditTransfer;
import io.tallystick.program.ledger.PaymentOutcome;
import java.time.LocalDate;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code funding record}. */
@Command(
    description = {
      "Record your own transfer into a nostro account that no notice reports. It counts as cash from its value date.",
      "A second person approves it, and its statement line confirms it."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} USD 5000000.00 2026-01-07 --reference F-1"})
final class FundingCommand extends DecisionCommands.Decision {
  @Parameters(index = "0", paramLabel = "CURRENCY", description = "Of the account that pays.")
  String currency;

  @Parameters(index = "1", paramLabel = "AMOUNT", description = "As the bank will credit it.")
  String amount;

  @Parameters(index = "2", paramLabel = "DATE", description = "The value date.")
  LocalDate valueDate;

  @Option(
      names = "--reference",
      required = true,
      paramLabel = "R",
      description = "Your own. A repeat with the same reference has no effect.")
  String reference;

  @Option(
      names = "--further",
      description = "It is a further transfer, besides a recent credit or funding of this amount.")
  boolean isFurther;

  static Noun create(ProgramContext context) {
    return noun(
        "funding",
        "Record the funding of a nostro account at a bank's own desk.",
        context.verb("record", FundingCommand::new));
  }

  @Override
  PaymentOutcome decide(Desk desk, Decisions decisions) {
    String code = currency.toUpperCase(Locale.ROOT);
    BankTables tables = desk.rules().banks();
    Nostro nostro =
        tables
            .payingFrom(code, Nostro.Use.FX)
            .orElseThrow(() -> BankError.NOSTRO_UNKNOWN.error("nostros has no account in " + code));
    long minor = minor(amount, code, desk.rules().scales());
    require(minor > 0, "the amount must be above 0");
    require(
        !reference.isBlank() && reference.length() <= CreditTransfer.REFERENCE_MAX,
        "a reference has 1 to " + CreditTransfer.REFERENCE_MAX + " characters");
    Funding funding = new Funding(nostro, minor, valueDate, reference);
    return new FundingRequest(new PayableOrders(Desks.own(desk)).money(), tables, funding)
        .submit(isFurther, who());
  }

  @Override
  String done() {
    return "the funding " + reference + " is recorded";
  }
}
