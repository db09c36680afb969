package io.tallystick.cli.command;

import static io.tallystick.options.grammar.Grammar.Task.task;
import static io.tallystick.options.grammar.Noun.noun;
import static io.tallystick.options.grammar.Verb.verb;

import io.tallystick.cli.command.account.AccountBlockCommand;
import io.tallystick.cli.command.account.AccountCreateCommand;
import io.tallystick.cli.command.account.AccountListCommand;
import io.tallystick.cli.command.account.AccountRestrictCommand;
import io.tallystick.cli.command.account.AccountShowCommand;
import io.tallystick.cli.command.account.AccountUnblockCommand;
import io.tallystick.cli.command.approval.ApprovalHistoryCommand;
import io.tallystick.cli.command.approval.ApprovalListCommand;
import io.tallystick.cli.command.approval.ApproveCommand;
import io.tallystick.cli.command.approval.DeclineCommand;
import io.tallystick.cli.command.approval.PolicySetCommand;
import io.tallystick.cli.command.approval.PolicyShowCommand;
import io.tallystick.cli.command.approval.ScreenCommand;
import io.tallystick.cli.command.cluster.ClusterDemoCommand;
import io.tallystick.cli.command.cluster.ClusterKeepCassandraCommand;
import io.tallystick.cli.command.cluster.ClusterKillCommand;
import io.tallystick.cli.command.cluster.ClusterRebuildCommand;
import io.tallystick.cli.command.cluster.ClusterRestartCommand;
import io.tallystick.cli.command.cluster.ClusterRollingRestartCommand;
import io.tallystick.cli.command.cluster.ClusterStartCommand;
import io.tallystick.cli.command.cluster.ClusterStatusCommand;
import io.tallystick.cli.command.cluster.ClusterStopCommand;
import io.tallystick.cli.command.escrow.EscrowCreateCommand;
import io.tallystick.cli.command.escrow.EscrowListCommand;
import io.tallystick.cli.command.escrow.EscrowRefundCommand;
import io.tallystick.cli.command.escrow.EscrowReleaseCommand;
import io.tallystick.cli.command.escrow.EscrowSecretCommand;
import io.tallystick.cli.command.file.ExportCommand;
import io.tallystick.cli.command.file.ImportCommand;
import io.tallystick.cli.command.hold.HoldCreateCommand;
import io.tallystick.cli.command.hold.HoldListCommand;
import io.tallystick.cli.command.hold.HoldPostCommand;
import io.tallystick.cli.command.hold.HoldShowCommand;
import io.tallystick.cli.command.hold.HoldVoidCommand;
import io.tallystick.cli.command.key.KeyCreateCommand;
import io.tallystick.cli.command.key.KeyShowCommand;
import io.tallystick.cli.command.key.TlsCreateCommand;
import io.tallystick.cli.command.key.TlsIssueCommand;
import io.tallystick.cli.command.ledger.HolderListCommand;
import io.tallystick.cli.command.ledger.LedgerCreateCommand;
import io.tallystick.cli.command.ledger.LedgerListCommand;
import io.tallystick.cli.command.ledger.LedgerSupplyCommand;
import io.tallystick.cli.command.log.BatchCommand;
import io.tallystick.cli.command.log.LogKeyCreateCommand;
import io.tallystick.cli.command.log.MonitorCommand;
import io.tallystick.cli.command.log.VerifyCommand;
import io.tallystick.cli.command.log.WitnessCommand;
import io.tallystick.cli.command.node.DemoCommand;
import io.tallystick.cli.command.node.NodeAddCommand;
import io.tallystick.cli.command.node.NodeListCommand;
import io.tallystick.cli.command.node.NodeRemoveCommand;
import io.tallystick.cli.command.node.NodeTransferCommand;
import io.tallystick.cli.command.node.SimulateCommand;
import io.tallystick.cli.command.node.StartCommand;
import io.tallystick.cli.command.node.StatusCommand;
import io.tallystick.cli.command.participant.ParticipantCreateCommand;
import io.tallystick.cli.command.participant.ParticipantKeyAddCommand;
import io.tallystick.cli.command.participant.ParticipantKeyListCommand;
import io.tallystick.cli.command.participant.ParticipantKeyRevokeCommand;
import io.tallystick.cli.command.participant.ParticipantKeyRotateCommand;
import io.tallystick.cli.command.participant.ParticipantListCommand;
import io.tallystick.cli.command.participant.ParticipantRecoverySignCommand;
import io.tallystick.cli.command.participant.ParticipantRecoverySubmitCommand;
import io.tallystick.cli.command.participant.ParticipantShowCommand;
import io.tallystick.cli.command.participant.ParticipantUpdateCommand;
import io.tallystick.cli.command.receipt.ReceiptPageCommand;
import io.tallystick.cli.command.receipt.ReceiptVerifyCommand;
import io.tallystick.cli.command.recovery.ArchiveCreateCommand;
import io.tallystick.cli.command.recovery.ArchiveMirrorCommand;
import io.tallystick.cli.command.recovery.PayOutResumeCommand;
import io.tallystick.cli.command.recovery.RebuildCommand;
import io.tallystick.cli.command.recovery.RecoverCommand;
import io.tallystick.cli.command.recovery.RestoreCommand;
import io.tallystick.cli.command.transfer.NetCommand;
import io.tallystick.cli.command.transfer.TraceCommand;
import io.tallystick.cli.command.transfer.TransferAbandonCommand;
import io.tallystick.cli.command.transfer.TransferCreateCommand;
import io.tallystick.cli.command.transfer.TransferListCommand;
import io.tallystick.cli.command.transfer.TransferReverseCommand;
import io.tallystick.cli.command.transfer.TransferShowCommand;
import io.tallystick.cli.command.transfer.TransferSplitCommand;
import io.tallystick.cli.command.transfer.TransferStateCommand;
import io.tallystick.cli.command.transfer.TransferSubmitCommand;
import io.tallystick.cli.command.transfer.TransferSumCommand;
import io.tallystick.cli.console.Remedies;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.options.grammar.Noun;
import io.tallystick.options.grammar.Verb;
import java.util.List;
import java.util.function.Supplier;

/** The engine's commands, with the spellings of earlier releases. */
public final class CommandTree {
  private final Invocation invocation;

  private final Supplier<NodeLauncher> launcher;

  private CommandTree(Invocation invocation, Supplier<NodeLauncher> launcher) {
    this.invocation = invocation;

    this.launcher = launcher;
  }

  /**
   * Creates the command line.
   *
   * @param launcher evaluated only by commands that run a node
   */
  public static CommandRunner create(Invocation invocation, Supplier<NodeLauncher> launcher) {
    return new CommandRunner(
        new CommandTree(invocation, launcher).grammar(), Remedies::explain, invocation);
  }

  /** Lambdas instead of constructor references, which would load every command's class. */
  private Grammar grammar() {
    return new Grammar(
        "tallystick",
        "A settlement engine: double-entry transfers in one tamper-evident order.",
        List.of(
            task(
                "Get started",
                verb("demo", () -> new DemoCommand(launcher)),
                verb("start", () -> new StartCommand(launcher))
                    .optionAlias("--ledger", "--ledger-url"),
                verb("status", () -> new StatusCommand())),
            task("Move money", ledger(), account(), transfer(), hold(), escrow()),
            task(
                "Work with files",
                withFiles(verb("import", () -> new ImportCommand())),
                withFiles(verb("export", () -> new ExportCommand()))),
            task("Clear cards").programs("cards"),
            task("Settle FX and payments").programs("fx", "queue"),
            task("Control access", participant(), key(), tls(), policy(), approval()),
            task(
                "Audit",
                verb("verify", () -> new VerifyCommand(launcher)),
                receipt(),
                batch(),
                log()),
            task("Run a cluster", cluster(), node()),
            recovery(),
            task("Test", verb("simulate", () -> new SimulateCommand()))
                .programs("load-test", "gatling"),
            task(
                "Use the shell",
                verb("version", () -> new VersionCommand()),
                verb(
                    "completion",
                    () -> new CompletionCommand(() -> create(invocation, launcher).commands())))),
        List.of("demo", "account show customer:1 --history", "help transfer submit"));
  }

  private static Verb withFiles(Verb verb) {
    return verb.optionAlias("--accounts", "--accounts-file")
        .optionAlias("--transfers", "--transfers-file");
  }

  private static Verb withPeriod(Verb verb) {
    return verb.optionAlias("--from", "--since").optionAlias("--to", "--until");
  }

  private static Verb withApprover(Verb verb) {
    return verb.optionAlias("--with", "--approver-key");
  }

  private Noun ledger() {
    return noun(
        "ledger",
        "Declare and list ledgers; show the holders and supply of issued ones.",
        verb("create", () -> new LedgerCreateCommand()),
        verb("list", () -> new LedgerListCommand()),
        noun(
            "holder",
            "List the holders of an issued ledger.",
            verb("list", () -> new HolderListCommand())
                .alias("ledger register")
                .optionAlias("--csv", "--out")),
        noun(
            "supply",
            "Show and prove the supply of an issued ledger.",
            verb("show", () -> new LedgerSupplyCommand()).alias("ledger supply")));
  }

  private Noun account() {
    return noun(
        "account",
        "Create, list, show and block accounts.",
        verb("create", () -> new AccountCreateCommand()),
        verb("list", () -> new AccountListCommand()).unlessName(),
        verb("show", () -> new AccountShowCommand())
            .alias("account")
            .unlessName()
            .releasedAsParent(),
        verb("restrict", () -> new AccountRestrictCommand()),
        verb("block", () -> new AccountBlockCommand()),
        verb("unblock", () -> new AccountUnblockCommand()));
  }

  private Noun transfer() {
    return noun(
        "transfer",
        "Submit, search, reverse and trace transfers.",
        verb("submit", () -> new TransferSubmitCommand()),
        withPeriod(verb("list", () -> new TransferListCommand())).alias("transfers").unlessName(),
        verb("show", () -> new TransferShowCommand())
            .alias("transfer")
            .unlessName()
            .releasedAsParent(),
        verb("create", TransferCreateCommand::new).unlessName().hidden(),
        verb("state", () -> new TransferStateCommand()),
        verb("abandon", () -> new TransferAbandonCommand()),
        verb("reverse", () -> new TransferReverseCommand()),
        verb("split", () -> new TransferSplitCommand()).optionAlias("--to", "--payee"),
        withPeriod(verb("sum", () -> new TransferSumCommand())).alias("sums").unlessName(),
        verb("net", () -> new NetCommand()).alias("net").unlessName(),
        verb("trace", () -> new TraceCommand()).alias("trace").unlessName());
  }

  private Noun hold() {
    return noun(
        "hold",
        "Reserve an amount, then post or void it.",
        verb("create", () -> new HoldCreateCommand()),
        verb("list", () -> new HoldListCommand()),
        verb("show", () -> new HoldShowCommand()),
        verb("post", () -> new HoldPostCommand()),
        verb("void", () -> new HoldVoidCommand()));
  }

  private Noun escrow() {
    return noun(
        "escrow",
        "Hold money that the payer cannot take back, until an agent or a secret releases it.",
        verb("create", () -> new EscrowCreateCommand()),
        verb("list", () -> new EscrowListCommand()),
        verb("release", () -> new EscrowReleaseCommand()),
        verb("refund", () -> new EscrowRefundCommand()),
        noun(
            "secret",
            "Create the secret of a hash lock.",
            verb("create", () -> new EscrowSecretCommand()).alias("escrow secret")));
  }

  private Noun participant() {
    return noun(
        "participant",
        "Manage banks, card schemes and other participants: their roles and keys.",
        verb("create", () -> new ParticipantCreateCommand()),
        verb("list", () -> new ParticipantListCommand()),
        verb("show", () -> new ParticipantShowCommand()),
        verb("update", () -> new ParticipantUpdateCommand()).alias("participant change"),
        noun(
            "key",
            "Add, list, rotate and revoke a participant's keys.",
            verb("add", () -> new ParticipantKeyAddCommand()).optionAlias("--limit", "--allow"),
            verb("list", () -> new ParticipantKeyListCommand()),
            verb("rotate", () -> new ParticipantKeyRotateCommand())
                .optionAlias("--limit", "--allow"),
            verb("revoke", () -> new ParticipantKeyRevokeCommand())),
        noun(
            "recovery",
            "Restore a participant's access after its keys were lost or stolen: its officers authorise a new key.",
            verb("sign", () -> new ParticipantRecoverySignCommand()),
            verb("submit", () -> new ParticipantRecoverySubmitCommand())));
  }

  private Noun key() {
    return noun(
        "key",
        "Create and show signing keys, which are local files. Sends nothing to a server.",
        verb("create", () -> new KeyCreateCommand()).alias("key new"),
        verb("show", () -> new KeyShowCommand()));
  }

  private Noun tls() {
    return noun(
        "tls",
        "Create certificates for TLS between nodes and with clients.",
        verb("create", () -> new TlsCreateCommand())
            .alias("tls dev")
            .optionAlias("--name", "--host-name"),
        verb("issue", () -> new TlsIssueCommand()).alias("tls client"));
  }

  private Noun policy() {
    return noun(
        "policy",
        "Show and set the limits and approvers of a guarded account.",
        verb("show", () -> new PolicyShowCommand()).alias("account policy"),
        verb("set", () -> new PolicySetCommand())
            .alias("account policy")
            .optionAlias("--set", "--file")
            .optionAlias("--nobody", "--no-approvals"));
  }

  private Noun approval() {
    return noun(
        "approval",
        "List, approve and decline requests that wait for a second person.",
        verb("list", () -> new ApprovalListCommand())
            .alias("account approvals")
            .optionAlias("--for", "--approver-key"),
        verb("history", () -> new ApprovalHistoryCommand()),
        withApprover(verb("approve", () -> new ApproveCommand())).alias("account approve"),
        withApprover(verb("decline", () -> new DeclineCommand())).alias("account decline"),
        withApprover(verb("screen", () -> new ScreenCommand())).alias("screen"));
  }

  private Noun receipt() {
    return noun(
        "receipt",
        "Verify payment receipts offline.",
        verb("verify", () -> new ReceiptVerifyCommand()).alias("receipt check"),
        noun(
            "page",
            "Write a page that verifies receipts in a browser.",
            verb("create", () -> new ReceiptPageCommand()).alias("receipt page")));
  }

  private Noun batch() {
    return noun(
        "batch", "Show settled batches.", verb("show", () -> new BatchCommand()).alias("batch"));
  }

  private Noun log() {
    return noun(
        "log",
        "Set up, witness and monitor the public log of a ledger.",
        noun(
            "key",
            "Create the keys that sign the public log.",
            verb("create", () -> new LogKeyCreateCommand()).alias("log key new")),
        verb("witness", () -> new WitnessCommand())
            .alias("witness")
            .optionAlias("--state", "--data")
            .optionAlias("--key", "--witness-key"),
        verb("monitor", () -> new MonitorCommand())
            .alias("monitor")
            .optionAlias("--state", "--data"));
  }

  private Noun cluster() {
    return noun(
        "cluster",
        "Run a whole cluster on this machine: one process per node, and a shared Cassandra.",
        verb("start", () -> new ClusterStartCommand()),
        verb("status", () -> new ClusterStatusCommand()),
        verb("kill", () -> new ClusterKillCommand()),
        verb("restart", () -> new ClusterRestartCommand()),
        verb("rolling-restart", () -> new ClusterRollingRestartCommand()),
        verb("stop", () -> new ClusterStopCommand()),
        verb("demo", () -> new ClusterDemoCommand(launcher))
            .optionAlias("--keep", "--keep-running"),
        verb("rebuild", () -> new ClusterRebuildCommand(launcher)),
        verb("keep-cassandra", () -> new ClusterKeepCassandraCommand()).hidden());
  }

  private Noun node() {
    return noun(
        "node",
        "List and change the members of a running cluster, one at a time, through any node. Changes"
            + " lose no settled or in-flight transfers.",
        verb("list", () -> new NodeListCommand()),
        verb("add", () -> new NodeAddCommand()),
        verb("remove", () -> new NodeRemoveCommand()),
        verb("transfer-leadership", () -> new NodeTransferCommand()));
  }

  private Grammar.Task recovery() {
    return task(
        "Back up and recover",
        noun(
            "archive",
            "Begin a node's continuous backup, or mirror it at a second site.",
            verb("create", () -> new ArchiveCreateCommand(launcher)).alias("archive new"),
            verb("mirror", () -> new ArchiveMirrorCommand(launcher))),
        verb("recover", () -> new RecoverCommand(launcher))
            .optionAlias("--from", "--other-data")
            .optionAlias("--keep", "--keep-source"),
        verb("rebuild", () -> new RebuildCommand(launcher)),
        verb("restore", () -> new RestoreCommand(launcher)).releasedAsParent(),
        noun(
            "pay-out",
            "Resume the pay-outs that a recovery has stopped.",
            verb("resume", () -> new PayOutResumeCommand()).alias("restore confirm")));
  }
}
