package io.tallystick.fx.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Noun.noun;
import static io.tallystick.options.grammar.Verb.verb;

import io.tallystick.fx.funding.bank.DeskBank;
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
        "Settle currency trades payment versus payment.",
        List.of(
            task(
                "Get started",
                verb("demo", () -> new DemoCommand(context)),
                table(),
                verb("serve", () -> new ServeCommand(context))),
            task(
                "Capture",
                trade(),
                noun(
                    "allegation",
                    "List the trades that a bank has not confirmed.",
                    verb("list", () -> new TradeCommands.Alleged(context)).alias("alleged")),
                noun(
                    "calendar",
                    "Calculate value dates.",
                    verb("show", () -> new CalendarCommand(context)).alias("calendar"))),
            task(
                "Fund",
                noun(
                    "schedule",
                    "Show the funding schedule.",
                    verb("show", () -> new ScheduleCommand(context)).alias("schedule")),
                member(),
                noun(
                    "balance",
                    "List the banks' balances.",
                    verb("list", () -> new BalancesCommand(context)).alias("balances"))),
            task("Settle", valueDate(), QueueCommandLine.belowFx(queue)),
            task(
                "Manage risk",
                noun(
                    "risk",
                    "Show a bank's risk tests.",
                    verb("show", () -> new RiskCommand(context)).alias("risk")),
                defaults()),
            task(
                "Reconcile",
                bank(),
                PostingCommands.create(
                    context,
                    AccountKind.Program.FX,
                    () -> new CheckCommand(context, AccountKind.Program.FX)))),
        List.of("demo", "trade import trades.csv", "help value-date settle"));
  }

  private Noun table() {
    return noun(
        "table",
        "Load and show reference data: members, limits, rates and calendars.",
        verb("import", () -> new LoadCommand(context)).alias("load"),
        verb("list", () -> new TableCommands.ListAll(context)).alias("tables"),
        verb("show", () -> new TableCommands.Show(context)).alias("tables"));
  }

  private Noun trade() {
    return noun(
        "trade",
        "Capture, list, match, amend and cancel trades.",
        verb("import", () -> new CaptureCommand(context)).alias("capture"),
        verb("list", () -> new TradeCommands.ListAll(context)).alias("trades"),
        verb("match", () -> new TradeCommands.Match(context)).alias("match"),
        verb("amend", () -> new AmendCommand(context)),
        verb("cancel", () -> new TradeCommands.Cancel(context)).alias("cancel"),
        verb("sample", () -> new SampleCommand(context)));
  }

  private Noun member() {
    return noun(
        "member",
        "Record a bank's funding, and pay out its long balances.",
        verb("pay-in", () -> new PaymentCommands.PayIn(context)).alias("pay-in"),
        verb("pay-out", () -> new PaymentCommands.PayOut(context)).alias("pay-out"));
  }

  private Noun valueDate() {
    return noun(
        "value-date",
        "Open, settle, close and report value dates.",
        verb("open", () -> new SettlementCommands.Open(context)),
        verb("settle", () -> new SettlementCommands.Settle(context)).alias("settle"),
        verb("close", () -> new SettlementCommands.Close(context)),
        verb("report", () -> new ReportCommand(context)).alias("report"));
  }

  private Noun defaults() {
    return noun(
        "default",
        "Suspend a bank that fails to pay, and cover or share its debts.",
        verb("list", () -> new DefaultCommands.Show(context)).alias("defaults"),
        verb("suspend", () -> new DefaultCommands.Suspend(context)).alias("suspend"),
        verb("cover", () -> new DefaultCommands.Cover(context))
            .alias("cover")
            .optionAlias("--rate", "--fx-rate")
            .optionAlias("--rate-checked", "--rates-checked"),
        verb("share-loss", () -> new DefaultCommands.ShareLoss(context)).alias("share-loss"),
        verb("write-off", () -> new DefaultCommands.WriteOff(context)).alias("write-off"),
        verb("reinstate", () -> new DefaultCommands.Reinstate(context)).alias("reinstate"));
  }

  private Noun bank() {
    return BankCommands.create(
        context,
        () -> new DeskBank(new DeskOfFolder(new DeskFolder(folder), context.clock())),
        folder);
  }
}
