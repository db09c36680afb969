package io.tallystick.cli.command.recovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.VoterShortage;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RestoreState;
import io.tallystick.options.ExitCode;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code pay-out resume}. */
@Command(
    description = {
      "Let the programs pay out again after a restore. Requires an operator.",
      "First compare the ledger with the banks' statements, as Resume pay-outs in"
          + " docs/operate/recovery.md describes: a bank may have executed orders that the ledger has"
          + " forgotten. Pay-outs that were due earlier then wait for bank order release."
    },
    footer = {"", "Example:", "  ./tallystick pay-out resume"})
public final class PayOutResumeCommand extends ClientCommand {

  @Override
  protected int run(LedgerClient client) {
    RestoreState state = RestoreState.read(client.api());
    Optional<String> shortage = VoterShortage.in(StatusDocument.of(client.api().get("/v1/status")));
    if (state.holdsPayOuts()) {
      state.confirm(client);
    }
    shortage.ifPresent(warning -> err().println("WARNING: " + warning));
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("restore_epoch", state.epoch()).put("was_held", state.holdsPayOuts());
    shortage.ifPresent(json.putArray("warnings")::add);
    output.print(json, () -> out().println(sentence(state)));
    return ExitCode.DONE;
  }

  private static String sentence(RestoreState before) {
    if (before.epoch() == 0) {
      return "This ledger was never restored: pay-outs are not held.";
    }
    return "The restore of epoch %d %s: programs can pay out.%nEarlier pay-outs that are in doubt still wait: bank reconcile of cards and fx lists them."
        .formatted(before.epoch(), before.isConfirmed() ? "was already confirmed" : "is confirmed");
  }
}
