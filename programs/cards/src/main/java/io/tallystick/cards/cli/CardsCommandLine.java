package io.tallystick.cards.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Noun.noun;
import static io.tallystick.options.grammar.Verb.verb;

import io.tallystick.cards.bank.CardBank;
import io.tallystick.nostro.cli.BankCommands;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.options.grammar.Noun;
import io.tallystick.program.cli.PostingCommands;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ProgramFailures;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.ledger.AccountKind;
import java.util.List;

/** The commands of {@code ./tallystick cards}, with the spellings of earlier releases. */
public final class CardsCommandLine {
  private final ProgramContext context;

  private CardsCommandLine(ProgramContext context) {
    this.context = context;
  }

  public static CommandRunner create(ProgramContext context) {
    return new CommandRunner(
        new CardsCommandLine(context).grammar(),
        new ProgramFailures("cards"),
        context.invocation());
  }

  /** Runs the commands that operators start from a server's pages. */
  static ProgramCommands.Runner inside(ProgramContext server) {
    return (ledger, output, words) -> create(server.with(ledger, output)).execute(words);
  }

  private Grammar grammar() {
    return new Grammar(
        "tallystick cards",
        "Authorise cards, clear files, net windows and settle members.",
        List.of(
            task(
                "Get started",
                verb("demo", () -> new DemoCommand(context)),
                table(),
                verb("serve", () -> new ServeCommand(context))),
            task("Authorise", card(), authorisation(), acceptor(), issuer()),
            task("Clear", file(), dispute()),
            task("Settle", window(), position(), member()),
            task(
                "Reconcile",
                BankCommands.create(
                    context, CardBank::new, context.invocation().path("data/cards")),
                posting()),
            task("Test", verb("load-test", () -> new DriveCommand(context)).alias("drive"))),
        List.of("demo", "file import a-1.tcf", "help window settle"));
  }

  private Noun table() {
    return noun(
        "table",
        "Load and show reference data: members, BIN ranges, fees and schedules.",
        verb("import", () -> new LoadCommand(context)).alias("load"),
        verb("list", () -> new TableCommands.ListAll(context)).alias("tables"),
        verb("show", () -> new TableCommands.Show(context)).alias("tables"));
  }

  private Noun card() {
    return noun(
        "card",
        "Open, fund, show and block cards.",
        verb("import", () -> new CardLoadCommand(context)).alias("card load"),
        verb("show", () -> new CardCommands.Show(context)),
        verb("block", () -> new CardCommands.Block(context)),
        verb("unblock", () -> new CardCommands.Unblock(context)));
  }

  private Noun authorisation() {
    return noun(
        "authorisation",
        "Show an authorisation, or release its hold.",
        verb("show", () -> new AuthorisationCommand(context))
            .alias("authorisation")
            .releasedAsParent(),
        verb("release", () -> new AuthorisationReleaseCommand(context)),
        verb("sample", () -> new SampleCommands.Purchase(context)));
  }

  private Noun acceptor() {
    return noun(
        "acceptor",
        "Authorise cards over ISO 8583.",
        verb("serve", () -> new AcceptorCommand(context)).alias("acceptor"),
        noun(
            "key",
            "Register the limited keys of acceptors.",
            verb("add", () -> new AcceptorKeyCommand(context)).alias("acceptor-key")));
  }

  private Noun issuer() {
    return noun(
        "issuer",
        "Manage the token keys of issuers.",
        noun(
            "key",
            "Store the keys that issuers have chosen for their tokens.",
            verb("add", () -> new IssuerKeyCommand(context)).alias("issuer-key")));
  }

  private Noun file() {
    return noun(
        "file",
        "Clear, list and show clearing files.",
        verb("import", () -> new FileCommands.Submit(context))
            .alias("file submit")
            .optionAlias("--keep", "--keep-file"),
        verb("list", () -> new FileListCommand(context)),
        verb("show", () -> new FileShowCommand(context)),
        verb("abandon", () -> new FileCommands.Abandon(context)),
        verb("sample", () -> new SampleCommands.Sales(context)));
  }

  private Noun dispute() {
    return noun(
        "dispute",
        "List and show disputes, and decide arbitrations.",
        verb("list", () -> new DisputeCommands.ListOpen(context)).alias("disputes"),
        verb("show", () -> new DisputeCommands.Show(context)).alias("dispute").releasedAsParent(),
        verb("decide", () -> new DisputeCommands.Decide(context)),
        verb("sample", () -> new SampleCommands.Dispute(context)));
  }

  private Noun window() {
    return noun(
        "window",
        "Close, settle and report settlement windows.",
        verb("list", () -> new WindowCommands.ListAll(context)),
        verb("show", () -> new WindowCommands.Show(context)),
        verb("close", () -> new WindowCommands.Close(context)),
        verb("settle", () -> new WindowCommands.Settle(context)),
        verb("draw", () -> new WindowCommands.Draw(context)),
        verb("cover", () -> new WindowCommands.Cover(context)),
        verb("carry", () -> new WindowCommands.Carry(context)),
        verb("report", () -> new ReportCommand(context))
            .alias("report")
            .optionAlias("--reports", "--report"));
  }

  private Noun position() {
    return noun(
        "position",
        "List and correct the members' positions.",
        verb("list", () -> new PositionCommand(context)).alias("position"),
        verb("correct", () -> new MoneyCommands.Correct(context))
            .alias("correct")
            .optionAlias("--to", "--credit"));
  }

  private Noun member() {
    return noun(
        "member",
        "Record a member's funding, pay it out, and handle its default.",
        verb("pay-in", () -> new MoneyCommands.PayIn(context)).alias("pay-in"),
        verb("pay-out", () -> new MoneyCommands.PayOut(context))
            .alias("pay-out")
            .optionAlias("--payments", "--out"),
        verb("suspend", () -> new MemberCommands.Suspend(context)),
        verb("reinstate", () -> new MemberCommands.Reinstate(context)),
        verb("draw", () -> new MemberCommands.Draw(context)),
        verb("write-off", () -> new MemberCommands.WriteOff(context)));
  }

  private Noun posting() {
    return PostingCommands.create(
        context,
        AccountKind.Program.CARDS,
        () -> AuditCommands.check(context),
        verb("resolve", () -> new AuditCommands.Resolve(context))
            .alias("resolve")
            .optionAlias("--keep", "--accept"));
  }
}
