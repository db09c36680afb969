package io.tallystick.cli.command.escrow;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.Ledgers;
import io.tallystick.client.Transfer;
import io.tallystick.client.WaitingApproval;
import io.tallystick.options.ExitCode;
import io.tallystick.options.WaitingOption;
import io.tallystick.protocol.Id;
import io.tallystick.toolkit.escrow.EscrowEnding;
import io.tallystick.toolkit.format.Refusals;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options and the output that {@code escrow release} and {@code escrow refund} share. */
abstract class EscrowEndCommand extends ClientCommand {
  @Parameters(
      arity = "1..254",
      paramLabel = "ID",
      description = "The escrows, such as @seller/shares-7. Several end together or not at all.")
  List<String> escrows;

  @Option(
      names = "--id",
      paramLabel = "NAME",
      description =
          "Name of the resulting transfer (default: derived from the escrows, so that a repeated"
              + " command is the same request).")
  String name;

  @Option(
      names = "--contra",
      paramLabel = "ACCOUNT",
      description =
          "For an agent: another account of yours in the ledger of the agent's account (default:"
              + " agent-contra:LEDGER, which is opened if it is missing). Its balance stays the same.")
  String contra;

  @Option(names = "--note", paramLabel = "TEXT", description = "Free text of up to 1,024 bytes.")
  String note = "";

  @Mixin final WaitingOption failIfWaiting = new WaitingOption();

  /** The post or void of an escrow, with everything but its id. */
  abstract Transfer end(LedgerClient client, EscrowEnding.Hold hold);

  /** Such as {@code released}. */
  abstract String done();

  @Override
  protected final int run(LedgerClient client) {
    if (name != null && !Id.isName(name)) {
      throw usage("--id \"" + name + "\": expected a name, such as settlement-7");
    }
    EscrowEnding ending = new EscrowEnding(client, contra == null ? null : id("--contra", contra));
    List<EscrowEnding.Hold> holds =
        escrows.stream().map(one -> ending.find(id("escrow", one))).toList();
    EscrowEnding.Ended ended =
        ending.end(holds, holds.stream().map(hold -> end(client, hold)).toList(), name);
    if (output.json) {
      output.print(json(ended));
    } else if (ended.waiting().isPresent()) {
      printWaiting(ended.waiting().get());
    } else if (ended.isDone()) {
      printDone(client, holds, ended);
    } else {
      err().println("tallystick: nothing was " + done() + ": " + ended.result() + ended.cause());
      err().println(Refusals.words(ended.result()));
    }
    if (ended.waiting().isPresent()) {
      return failIfWaiting.exitCode(true);
    }
    return ended.isDone() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /**
   * A private ledger is not listed for an agent without an account, but its escrow has the scale.
   */
  static Optional<LedgerInfo> ledgerOf(
      LedgerClient client, Ledgers listed, EscrowEnding.Hold hold) {
    String code = hold.terms().ledger();
    return listed
        .find(code)
        .or(
            () ->
                Optional.of(client.api().get("/v1/transfers/" + ApiClient.encode(hold.id().text())))
                    .filter(escrow -> escrow.hasNonNull("scale"))
                    .map(escrow -> new LedgerInfo(0, code, escrow.get("scale").asInt())));
  }

  private void printDone(
      LedgerClient client, List<EscrowEnding.Hold> holds, EscrowEnding.Ended ended) {
    Ledgers listed = Ledgers.readIfSeen(client.api());
    for (int i = 0; i < escrows.size(); i++) {
      Transfer end = ended.ends().get(i);
      String amount =
          ledgerOf(client, listed, holds.get(i))
              .orElse(new LedgerInfo(0, "minor units of " + end.ledger(), 0))
              .amountWithCode(Long.toString(end.amount()));
      String line =
          "%s: %s of escrow %s %s by transfer %s"
              .formatted(ended.result(), amount, escrows.get(i), done(), end.id());
      out().println(TerminalText.of(line));
    }
  }

  private void printWaiting(WaitingApproval waiting) {
    out().println("Nothing is " + done() + " yet: the request is waiting for approvals.");
    for (WaitingApproval.At at : waiting.accounts()) {
      out()
          .printf(
              "%d of %d: ./tallystick approval approve %s %s --key KEY%n",
              at.approved(), at.needed(), TerminalText.of(at.account()), waiting.id());
    }
  }

  private ObjectNode json(EscrowEnding.Ended ended) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ended
        .waiting()
        .ifPresentOrElse(
            waiting -> json.put("state", "waiting").put("request", waiting.id()),
            () -> json.put("result", ended.result()));
    ArrayNode transfers = json.putArray("transfers");
    for (int i = 0; i < escrows.size(); i++) {
      Transfer end = ended.ends().get(i);
      transfers
          .addObject()
          .put("id", end.id().text())
          .put("escrow", escrows.get(i))
          .put("amount", Long.toString(end.amount()))
          .put("ledger", end.ledger());
    }
    return json;
  }
}
