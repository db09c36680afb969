package io.tallystick.cards.app.cli;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.cards.settlement.bank.CardBank;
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

/** The commands of {@code ./tallystick cards}. */
public final class CardsCommandLine {
  private final ProgramContext context;

  public CardsCommandLine(ProgramContext context) {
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
    return (ledger, output, words) ->
        create(server.with(ledger, output)).executeInsideServer(List.of(words));
  }

  private Grammar grammar() {
    return new Grammar(
        "tallystick cards",
        "Authorise cards, clear files, net windows and settle members.",
        List.of(
            task(
                "Get started",
                context.verb("demo", DemoCommand::new),
                table(),
                context.verb("serve", ServeCommand::new)),
            task("Authorise", card(), authorisation(), acceptor(), issuer(), owedMessage()),
            task("Clear", file(), dispute()),
            task("Settle", window(), position(), member()),
            task(
                "Reconcile",
                new BankCommands(context, () -> new CardBank(context.clock()))
                    .create(context.invocation().path("data/cards")),
                posting()),
            task("Test", context.verb("load-test", DriveCommand::new))),
        List.of("demo", "file import a-1.tcf", "help window settle"));
  }

  private Noun table() {
    return noun(
        "table",
        "Load and show reference data: members, BIN ranges, fees and schedules.",
        context.verb("import", LoadCommand::new),
        context.verb("list", TableCommands.ListAll::new),
        context.verb("show", TableCommands.Show::new));
  }

  private Noun card() {
    return noun(
        "card",
        "Open, fund, show and block cards.",
        context.verb("import", CardLoadCommand::new),
        context.verb("show", CardCommands.Show::new),
        context.verb("block", CardCommands.Block::new),
        context.verb("unblock", CardCommands.Unblock::new));
  }

  private Noun authorisation() {
    return noun(
        "authorisation",
        "Show an authorisation, or release its hold.",
        context.verb("show", AuthorisationCommand::new),
        context.verb("release", AuthorisationReleaseCommand::new),
        context.verb("sample", SampleCommands.Purchase::new));
  }

  private Noun acceptor() {
    return noun(
        "acceptor",
        "Authorise cards over ISO 8583.",
        context.verb("serve", AcceptorCommand::new),
        noun(
            "key",
            "Register the limited keys of acceptors.",
            context.verb("add", AcceptorKeyCommand::new)));
  }

  private Noun issuer() {
    return noun(
        "issuer",
        "Manage the token keys of issuers, or simulate an issuer.",
        noun(
            "key",
            "Store the keys that issuers have chosen for their tokens.",
            context.verb("add", IssuerKeyCommand::new)),
        context.verb("simulate", SimulatedIssuerCommand::new));
  }

  private Noun owedMessage() {
    return noun(
        "owed-message",
        "List and drop the messages that issuers are owed.",
        context.verb("list", OwedCommands.ListAll::new),
        context.verb("drop", OwedCommands.Drop::new));
  }

  private Noun file() {
    return noun(
        "file",
        "Clear, list and show clearing files.",
        context.verb("import", FileCommands.Submit::new),
        context.verb("list", FileListCommand::new),
        context.verb("show", FileShowCommand::new),
        context.verb("abandon", FileCommands.Abandon::new),
        context.verb("admit", FileAdmitCommand::new),
        context.verb("sample", SampleCommands.Sales::new));
  }

  private Noun dispute() {
    return noun(
        "dispute",
        "List and show disputes, and decide arbitrations.",
        context.verb("list", DisputeCommands.ListOpen::new),
        context.verb("show", DisputeCommands.Show::new),
        context.verb("decide", DisputeCommands.Decide::new),
        context.verb("sample", SampleCommands.Dispute::new));
  }

  private Noun window() {
    return noun(
        "window",
        "Close, settle and report settlement windows.",
        context.verb("list", WindowCommands.ListAll::new),
        context.verb("show", WindowCommands.Show::new),
        context.verb("close", WindowCommands.Close::new),
        context.verb("settle", WindowCommands.Settle::new),
        context.verb("draw", WindowCommands.Draw::new),
        context.verb("cover", WindowCommands.Cover::new),
        context.verb("carry", WindowCommands.Carry::new),
        context.verb("report", ReportCommand::new));
  }

  private Noun position() {
    return noun(
        "position",
        "List and correct the members' positions.",
        context.verb("list", PositionCommand::new),
        context.verb("correct", MoneyCommands.Correct::new));
  }

  private Noun member() {
    return noun(
        "member",
        "List members, record their funding, pay them out, and handle a default.",
        context.verb("list", MemberListCommand::new),
        context.verb("pay-in", MoneyCommands.PayIn::new),
        context.verb("pay-out", MoneyCommands.PayOut::new),
        context.verb("suspend", MemberCommands.Suspend::new),
        context.verb("reinstate", MemberCommands.Reinstate::new),
        context.verb("draw", MemberCommands.Draw::new),
        context.verb("write-off", MemberCommands.WriteOff::new));
  }

  private Noun posting() {
    return PostingCommands.create(
        context,
        AccountKind.Program.CARDS,
        AuditCommands::check,
        context.verb("resolve", AuditCommands.Resolve::new));
  }
}
