package io.tallystick.cli.command.transfer;

import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.RetryOption;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.view.PlanView;
import io.tallystick.cli.view.SplitView;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ReadingOption;
import io.tallystick.options.WaitingOption;
import io.tallystick.protocol.Id;
import io.tallystick.toolkit.Toolkit;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.split.Share;
import io.tallystick.toolkit.split.ShareFile;
import io.tallystick.toolkit.split.SplitOutcome;
import io.tallystick.toolkit.split.SplitPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code transfer split}. */
@Command(
    description = {
      "Divide an amount among payees in proportion to their weights, and pay each share once.",
      "Repeating the command is safe, and retries refused shares. Exits with 0 if all shares are"
          + " paid (with --return: paid or returned), with 4 while it waits for approvals, and otherwise with 1."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick transfer split --id royalty-7 --debit sales --amount 1000.01 \\",
      "      --ledger EUR --code 5 --payee author=50 --payee label=30 \\",
      "      --payee studio=20",
      "  ./tallystick transfer split --id dividend-1 --debit cash --amount 25000 \\",
      "      --ledger EUR --code 6 --shares register.csv --pay-to '@{owner}/cash'"
    })
public final class TransferSplitCommand extends ClientCommand {
  private static final int CODE_MAX = 65_535;

  @Mixin final ReadingOption reading = new ReadingOption();

  @Option(
      names = "--id",
      required = true,
      paramLabel = "ID",
      description = "Name of the split, at most 48 bytes; its rows are ID/N.")
  String id;

  @Option(
      names = "--debit",
      required = true,
      paramLabel = "NAME",
      description = "The account that pays.")
  String debit;

  @Option(
      names = "--amount",
      required = true,
      paramLabel = "DECIMAL",
      description = "The total, such as 1000.01.")
  String amount;

  @Option(
      names = "--ledger",
      required = true,
      paramLabel = "CODE",
      description = "Ledger code or number.")
  String ledger;

  @Option(
      names = "--code",
      required = true,
      paramLabel = "N",
      description = "Type of the transfers, numbered by you: 1 to 65535.")
  int code;

  @Option(
      names = "--payee",
      paramLabel = "NAME=WEIGHT",
      description = "A payee and its weight; repeat it for each payee.")
  List<String> to = new ArrayList<>();

  @Option(
      names = "--shares",
      paramLabel = "FILE",
      description = "CSV or .xlsx with the columns account and weight, instead of --payee.")
  Path file;

  @Option(
      names = "--pay-to",
      paramLabel = "PATTERN",
      description =
          "Read --shares as a register, weighted by balance, and pay each row to this account. {owner} and {account} stand for the row's cells.")
  String payTo;

  @Option(
      names = "--staged",
      description = "Move the total to the account split:ID first, even if one chain would do.")
  boolean staged;

  @Option(
      names = "--return",
      description = "Give the unpaid shares back to --debit; they can no longer be paid.")
  boolean returns;

  @Option(names = "--dry-run", description = "Show each payee's amount, and pay nothing.")
  boolean dryRun;

  @Mixin final WaitingOption waiting = new WaitingOption();

  @Override
  protected int run(LedgerClient client) throws IOException {
    if (dryRun && returns) {
      throw usage("--dry-run and --return cannot be used together");
    }
    SplitPlan plan = plan(client);
    if (!dryRun) {
      return carryOut(client, plan);
    }
    if (output.json) {
      output.print(new PlanView(plan).toJson());
    } else {
      new PlanView(plan).print(out());
    }
    return ExitCode.DONE;
  }

  private int carryOut(LedgerClient client, SplitPlan plan) {
    SplitOutcome outcome;
    try (ProgressLine progress = progress()) {
      Toolkit toolkit = Toolkit.on(client).reportingTo(progress).retryFor(RetryOption.BRIEF);
      if (returns) {
        outcome = toolkit.returnUnpaid(plan);
      } else {
        outcome = staged ? toolkit.payStaged(plan) : toolkit.pay(plan);
      }
    }
    SplitView view = new SplitView(plan, outcome);
    if (output.json) {
      output.print(view.toJson());
    } else {
      view.print(out());
    }
    if (!outcome.waitingId().isEmpty()) {
      return waiting.exitCode(true, ExitCode.WAITS);
    }
    int done =
        outcome.in(SplitOutcome.State.PAID).size()
            + (returns ? outcome.in(SplitOutcome.State.RETURNED).size() : 0);
    return done == plan.parts().size() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private SplitPlan plan(LedgerClient client) throws IOException {
    requireRange("--code", code, 1, CODE_MAX);
    List<Share> shares = shares(client);
    LedgerInfo info = Ledgers.read(client.api()).get(ledger);
    long total = minorUnits("--amount", amount, info);
    if (total == 0) {
      throw usage("--amount must be above 0");
    }
    SplitPlan plan = SplitPlan.of(id, id("--debit", debit), info, code, total, shares);
    if (plan.parts().size() < shares.size()) {
      note(
          "shares of 0, which get no transfer: "
              + Quantities.count(shares.size() - plan.parts().size()));
    }
    return plan;
  }

  private List<Share> shares(LedgerClient client) throws IOException {
    if (to.isEmpty() == (file == null)) {
      throw usage("give the payees either with --payee or with --shares");
    }
    if (payTo != null
        && (file == null || !(payTo.contains("{owner}") || payTo.contains("{account}")))) {
      throw usage("--pay-to requires --shares, and must contain {owner} or {account}");
    }
    if (file == null) {
      return to.stream().map(this::share).toList();
    }
    ShareFile read = ShareFile.read(file, payTo, reading.get(), this::note);
    // Another participant's account may exist without being visible.
    return returns
        ? read.asWritten()
        : read.checked(
            account ->
                Id.isName(account)
                    && !account.startsWith("@")
                    && client.account(account).isEmpty());
  }

  private Share share(String text) {
    String[] halves = text.split("=", -1);
    if (halves.length != 2) {
      throw usage("--payee " + text + ": expected an account and a weight, such as author=50");
    }
    return Share.of("--payee " + text, halves[0], halves[1]);
  }
}
