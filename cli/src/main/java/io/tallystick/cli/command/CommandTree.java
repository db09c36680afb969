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
import java.util.List;
import java.util.function.Supplier;

/** The engine's commands. */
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
                verb("start", () -> new StartCommand(launcher)),
                verb("status", () -> new StatusCommand())),
            task("Move money", ledger(), account(), transfer(), hold(), escrow()),
            task(
                "Work with files",
                verb("import", () -> new ImportCommand()),
                verb("export", () -> new ExportCommand())),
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

  private Noun ledger() {
    return noun(
        "ledger",
        "Declare and list ledgers; show the holders and supply of issued ones.",
        verb("create", () -> new LedgerCreateCommand()),
        verb("list", () -> new LedgerListCommand()),
        noun(
            "holder",
            "List the holders of an issued ledger.",
            verb("list", () -> new HolderListCommand())),
        noun(
            "supply",
            "Show and prove the supply of an issued ledger.",
            verb("show", () -> new LedgerSupplyCommand())));
  }

  private Noun account() {
    return noun(
        "account",
        "Create, list, show and block accounts.",
        verb("create", () -> new AccountCreateCommand()),
        verb("list", () -> new AccountListCommand()),
        verb("show", () -> new AccountShowCommand()),
        verb("restrict", () -> new AccountRestrictCommand()),
        verb("block", () -> new AccountBlockCommand()),
        verb("unblock", () -> new AccountUnblockCommand()));
  }

  private Noun transfer() {
    return noun(
        "transfer",
        "Submit, search, reverse and trace transfers.",
        verb("submit", () -> new TransferSubmitCommand()),
        verb("list", () -> new TransferListCommand()),
        verb("show", () -> new TransferShowCommand()),
        verb("create", TransferCreateCommand::new).hidden(),
        verb("state", () -> new TransferStateCommand()),
        verb("abandon", () -> new TransferAbandonCommand()),
        verb("reverse", () -> new TransferReverseCommand()),
        verb("split", () -> new TransferSplitCommand()),
        verb("sum", () -> new TransferSumCommand()),
        verb("net", () -> new NetCommand()),
        verb("trace", () -> new TraceCommand()));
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
            verb("create", () -> new EscrowSecretCommand())));
  }

  private Noun participant() {
    return noun(
        "participant",
        "Manage banks, card schemes and other participants: their roles and keys.",
        verb("create", () -> new ParticipantCreateCommand()),
        verb("list", () -> new ParticipantListCommand()),
        verb("show", () -> new ParticipantShowCommand()),
        verb("update", () -> new ParticipantUpdateCommand()),
        noun(
            "key",
            "Add, list, rotate and revoke a participant's keys.",
            verb("add", () -> new ParticipantKeyAddCommand()),
            verb("list", () -> new ParticipantKeyListCommand()),
            verb("rotate", () -> new ParticipantKeyRotateCommand()),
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
        verb("create", () -> new KeyCreateCommand()),
        verb("show", () -> new KeyShowCommand()));
  }

  private Noun tls() {
    return noun(
        "tls",
        "Create certificates for TLS between nodes and with clients.",
        verb("create", () -> new TlsCreateCommand()),
        verb("issue", () -> new TlsIssueCommand()),
        // The error reference of 0.8 gives this name as a remedy.
        verb("dev", () -> new TlsCreateCommand()).hidden());
  }

  private Noun policy() {
    return noun(
        "policy",
        "Show and set the limits and approvers of a guarded account.",
        verb("show", () -> new PolicyShowCommand()),
        verb("set", () -> new PolicySetCommand()));
  }

  private Noun approval() {
    return noun(
        "approval",
        "List, approve and decline requests that wait for a second person.",
        verb("list", () -> new ApprovalListCommand()),
        verb("history", () -> new ApprovalHistoryCommand()),
        verb("approve", () -> new ApproveCommand()),
        verb("decline", () -> new DeclineCommand()),
        verb("screen", () -> new ScreenCommand()));
  }

  private Noun receipt() {
    return noun(
        "receipt",
        "Verify payment receipts offline.",
        verb("verify", () -> new ReceiptVerifyCommand()),
        noun(
            "page",
            "Write a page that verifies receipts in a browser.",
            verb("create", () -> new ReceiptPageCommand())));
  }

  private Noun batch() {
    return noun("batch", "Show settled batches.", verb("show", () -> new BatchCommand()));
  }

  private Noun log() {
    return noun(
        "log",
        "Set up, witness and monitor the public log of a ledger.",
        noun(
            "key",
            "Create the keys that sign the public log.",
            verb("create", () -> new LogKeyCreateCommand())),
        verb("witness", () -> new WitnessCommand()),
        verb("monitor", () -> new MonitorCommand()));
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
        verb("demo", () -> new ClusterDemoCommand(launcher)),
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
            verb("create", () -> new ArchiveCreateCommand(launcher)),
            verb("mirror", () -> new ArchiveMirrorCommand(launcher))),
        verb("recover", () -> new RecoverCommand(launcher)),
        verb("rebuild", () -> new RebuildCommand(launcher)),
        verb("restore", () -> new RestoreCommand(launcher)),
        noun(
            "pay-out",
            "Resume the pay-outs that a recovery has stopped.",
            verb("resume", () -> new PayOutResumeCommand())));
  }
}
