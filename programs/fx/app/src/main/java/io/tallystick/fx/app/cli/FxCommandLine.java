package io.tallystick.fx.app.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.nostro.cli.BankCommands;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.options.grammar.Noun;
import io.tallystick.program.cli.CheckCommand;
import io.tallystick.program.cli.PostingCommands;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ProgramFailures;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.queue.cli.QueueCommandLine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The commands of {@code ./tallystick fx}, with the spellings of earlier releases. */
public final class FxCommandLine {
  private final ProgramContext context;

  /** For the commands below {@code bank}. */
  private final Path folder;

  private FxCommandLine(ProgramContext context, Path folder) {
    this.folder = folder;
    this.context = context;
  }

  /**
   * Creates the command line.
   *
   * @param queue context of {@code fx queue}, the released spelling of {@code ./tallystick queue}
   */
  public static CommandRunner create(ProgramContext context, ProgramContext queue) {
    return new FxCommandLine(context, context.invocation().path(DeskFolder.USUAL)).runner(queue);
  }

  /** Runs the commands that operators start from a server's pages. */
  static ProgramCommands.Runner inside(ProgramContext server, DeskFolder place) {
    return (ledger, output, words) -> {
      ProgramContext context = server.with(ledger, output);
      return new FxCommandLine(context, place.folder).runner(context).execute(words);
    };
  }

  private CommandRunner runner(ProgramContext queue) {
    return new CommandRunner(grammar(queue), new ProgramFailures("fx"), context.invocation());
  }

  private Grammar grammar(ProgramContext queue) {
    return new Grammar(
        "tallystick fx",
        "Settle currency trades payment versus payment, or bilaterally.",
        List.of(
            task(
                "Get started",
                context.verb("demo", DemoCommand::new),
                table(),
                context.verb("serve", ServeCommand::new)),
            task(
                "Capture",
                trade(),
                RefusalCommands.create(context),
                noun(
                    "session",
                    "Continue a FIX session with a venue.",
                    context.verb("set", SessionSetCommand::new)),
                noun(
                    "allegation",
                    "List the trades that a bank has not confirmed.",
                    context.verb("list", TradeCommands.Alleged::new).alias("alleged")),
                noun(
                    "calendar",
                    "Calculate value dates.",
                    context.verb("show", CalendarCommand::new).alias("calendar"))),
            task(
                "Fund",
                noun(
                    "schedule",
                    "Show the funding schedule.",
                    context.verb("show", ScheduleCommand::new).alias("schedule")),
                member(),
                noun(
                    "balance",
                    "List the banks' balances.",
                    context.verb("list", BalancesCommand::new).alias("balances"))),
            task("Settle", valueDate(), QueueCommandLine.belowFx(queue)),
            task(
                "Settle bilaterally",
                noun(
                    "net",
                    "Show the nets with each counterparty.",
                    context.verb("show", NetCommand::new)),
                fixing(),
                OwnPaymentCommands.create(context),
                FundingCommand.create(context),
                receipt()),
            task(
                "Manage risk",
                noun(
                    "risk",
                    "Show a bank's risk tests.",
                    context.verb("show", RiskCommand::new).alias("risk")),
                defaults()),
            task(
                "Reconcile",
                bank(),
                PostingCommands.create(
                    context,
                    AccountKind.Program.FX,
                    () -> new CheckCommand(AccountKind.Program.FX, Optional.empty())))),
        List.of("demo", "trade import trades.csv", "help value-date settle"));
  }

  private Noun table() {
    return noun(
        "table",
        "Load and show reference data: members, limits, rates and calendars.",
        context.verb("import", LoadCommand::new).alias("load"),
        context.verb("list", TableCommands.ListAll::new).alias("tables"),
        context.verb("show", TableCommands.Show::new).alias("tables"));
  }

  private Noun trade() {
    return noun(
        "trade",
        "Capture, list, show, match, amend and cancel trades.",
        context.verb("import", CaptureCommand::new).alias("capture"),
        context.verb("list", TradeCommands.ListAll::new).alias("trades"),
        context.verb("show", TradeShowCommand::new),
        context.verb("match", TradeCommands.Match::new).alias("match"),
        context.verb("amend", AmendCommand::new),
        context.verb("cancel", TradeCommands.Cancel::new).alias("cancel"),
        context.verb("affirm", DecisionCommands.Affirm::new),
        context.verb("accept", DecisionCommands.Accept::new),
        context.verb("route", DecisionCommands.Route::new),
        context.verb("admit", AdmitCommand::new),
        context.verb("sample", SampleCommand::new));
  }

  private Noun member() {
    return noun(
        "member",
        "List the banks, record their funding, and pay out long balances.",
        context.verb("list", MemberListCommand::new),
        context.verb("pay-in", PaymentCommands.PayIn::new).alias("pay-in"),
        context.verb("pay-out", PaymentCommands.PayOut::new).alias("pay-out"));
  }

  private Noun valueDate() {
    return noun(
        "value-date",
        "List, open, settle, close and report value dates.",
        context.verb("list", ValueDateListCommand::new),
        context.verb("open", SettlementCommands.Open::new),
        context.verb("settle", SettlementCommands.Settle::new).alias("settle"),
        context.verb("close", SettlementCommands.Close::new),
        context.verb("report", ReportCommand::new).alias("report"));
  }

  private Noun fixing() {
    return noun(
        "fixing",
        "Fix, agree and pay what a bank's own desk settles with its counterparties.",
        context.verb("run", FixingRunCommand::new),
        context.verb("list", FixingListCommand::new),
        context.verb("agree", DecisionCommands.Agree::new),
        context.verb("void", DecisionCommands.VoidFixings::new),
        context.verb("release", DecisionCommands.Release::new),
        context.verb("set-off", DecisionCommands.SetOff::new),
        context.verb("pay", FixingPayCommand::new),
        context.verb("write-off", DecisionCommands.WriteOff::new));
  }

  private Noun receipt() {
    return noun(
        "receipt",
        "End a counterparty's entry that settles nothing by itself.",
        context.verb("list", ReceiptCommands.ListEntries::new),
        context.verb("confirm", ReceiptCommands.Confirm::new),
        context.verb("dismiss", ReceiptCommands.Dismiss::new),
        context.verb("apply", DecisionCommands.Apply::new),
        context.verb("repay", DecisionCommands.Repay::new),
        context.verb("write-off", DecisionCommands.WriteOffReceipt::new));
  }

  private Noun defaults() {
    return noun(
        "default",
        "Suspend a bank that fails to pay, and cover or share its debts.",
        context.verb("list", DefaultCommands.Show::new).alias("defaults"),
        context.verb("suspend", DefaultCommands.Suspend::new).alias("suspend"),
        context
            .verb("cover", DefaultCommands.Cover::new)
            .alias("cover")
            .optionAlias("--rate", "--fx-rate")
            .optionAlias("--rate-checked", "--rates-checked"),
        context.verb("share-loss", DefaultCommands.ShareLoss::new).alias("share-loss"),
        context.verb("write-off", DefaultCommands.WriteOff::new).alias("write-off"),
        context.verb("reinstate", DefaultCommands.Reinstate::new).alias("reinstate"));
  }

  private Noun bank() {
    DeskOfFolder desks = new DeskOfFolder(new DeskFolder(folder), context.clock());
    return new BankCommands(context, () -> new DeskBank(desks)).create(folder);
  }
}
