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
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The commands of {@code ./tallystick fx}. */
public final class FxCommandLine {
  private final ProgramContext context;

  /** For the commands below {@code bank}. */
  private final Path folder;

  private FxCommandLine(ProgramContext context, Path folder) {
    this.folder = folder;
    this.context = context;
  }

  public static CommandRunner create(ProgramContext context) {
    return new FxCommandLine(context, context.invocation().path(DeskFolder.USUAL)).runner();
  }

  /** Runs the commands that operators start from a server's pages. */
  static ProgramCommands.Runner inside(ProgramContext server, DeskFolder place) {
    return (ledger, output, words) ->
        new FxCommandLine(server.with(ledger, output), place.folder)
            .runner()
            .executeInsideServer(List.of(words));
  }

  private CommandRunner runner() {
    return new CommandRunner(grammar(), new ProgramFailures("fx"), context.invocation());
  }

  private Grammar grammar() {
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
                    context.verb("list", TradeCommands.Alleged::new)),
                noun(
                    "calendar",
                    "Calculate value dates.",
                    context.verb("show", CalendarCommand::new))),
            task(
                "Fund",
                noun(
                    "schedule",
                    "Show the funding schedule.",
                    context.verb("show", ScheduleCommand::new)),
                member(),
                noun(
                    "balance",
                    "List the banks' balances.",
                    context.verb("list", BalancesCommand::new))),
            task("Settle", valueDate()),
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
                noun("risk", "Show a bank's risk tests.", context.verb("show", RiskCommand::new)),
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
        context.verb("import", LoadCommand::new),
        context.verb("list", TableCommands.ListAll::new),
        context.verb("show", TableCommands.Show::new));
  }

  private Noun trade() {
    return noun(
        "trade",
        "Capture, list, show, match, amend and cancel trades.",
        context.verb("import", CaptureCommand::new),
        context.verb("list", TradeCommands.ListAll::new),
        context.verb("show", TradeShowCommand::new),
        context.verb("match", TradeCommands.Match::new),
        context.verb("amend", AmendCommand::new),
        context.verb("cancel", TradeCommands.Cancel::new),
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
        context.verb("pay-in", PaymentCommands.PayIn::new),
        context.verb("pay-out", PaymentCommands.PayOut::new));
  }

  private Noun valueDate() {
    return noun(
        "value-date",
        "List, open, settle, close and report value dates.",
        context.verb("list", ValueDateListCommand::new),
        context.verb("open", SettlementCommands.Open::new),
        context.verb("settle", SettlementCommands.Settle::new),
        context.verb("close", SettlementCommands.Close::new),
        context.verb("report", ReportCommand::new));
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
        context.verb("list", DefaultCommands.Show::new),
        context.verb("suspend", DefaultCommands.Suspend::new),
        context.verb("cover", DefaultCommands.Cover::new),
        context.verb("share-loss", DefaultCommands.ShareLoss::new),
        context.verb("write-off", DefaultCommands.WriteOff::new),
        context.verb("reinstate", DefaultCommands.Reinstate::new));
  }

  private Noun bank() {
    DeskOfFolder desks = new DeskOfFolder(new DeskFolder(folder), context.clock());
    return new BankCommands(context, () -> new DeskBank(desks)).create(folder);
  }
}
