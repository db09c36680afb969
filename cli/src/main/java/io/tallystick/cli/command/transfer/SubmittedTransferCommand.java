package io.tallystick.cli.command.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.SubmissionCommand;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.PartialReversal;
import io.tallystick.client.Reversals;
import io.tallystick.client.TransferState;
import io.tallystick.options.JsonText;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that takes the options of an earlier submission, and prints that transfer's state. */
abstract class SubmittedTransferCommand extends ClientCommand {
  @Option(names = "--id", paramLabel = "ID", description = "The id under which it was submitted.")
  String id;

  @Option(names = "--note", paramLabel = "TEXT", description = "The note, if it had one.")
  String note;

  @Mixin final TransferOptions transfer = new TransferOptions();

  @Option(
      names = "--reversal-of",
      paramLabel = "ID",
      description =
          "A reversal of this transfer: the part with --id and --amount, or else"
              + " the current attempt to reverse the rest.")
  String original;

  abstract JsonNode ofRow(ApiClient api, JsonNode row);

  abstract JsonNode ofReversal(Reversals reversals, Optional<PartialReversal> part);

  abstract int exitCode(TransferState state);

  @Override
  protected final int run(LedgerClient client) {
    if (original == null ? id == null : transfer.namesAccounts()) {
      throw usage(
          "give either --id with the options of the submission, or --reversal-of with at most --id and --amount");
    }
    ApiClient api = client.api();
    JsonNode response =
        original == null
            ? ofRow(
                api,
                JsonText.tree(
                    new SubmissionCommand.Row(
                        id("--id", id), transfer.fields(this, api), Optional.ofNullable(note))))
            : askAboutReversal(api, id("--reversal-of", original));
    TransferState state = TransferState.of(response);
    if (output.json) {
      output.print(response);
    } else {
      String what =
          original == null
              ? "transfer " + id
              : "reversal " + (id == null ? "" : id + " ") + "of transfer " + original;
      String reason =
          state.isSettled() || state.result().isEmpty() ? "" : " (" + state.result() + ")";
      out().println(state.state() + ": " + what + reason + consequence(state));
    }
    return exitCode(state);
  }

  private JsonNode askAboutReversal(ApiClient api, String reversed) {
    return ofReversal(
        new Reversals(api, reversed),
        TransferReverseCommand.part(
            this, () -> SubmissionCommand.ledgerOfTransfer(api, reversed), id, transfer.amount));
  }

  private static String consequence(TransferState state) {
    if (state.isSettled()) {
      return state.hold().isEmpty() ? "" : "; the hold is " + state.hold();
    }
    if (state.isConflict()) {
      return "; a transfer with other values has this id, and may be the same payment: read it first";
    }
    return state.isFinal() ? "; it can never settle" : "; it can still settle";
  }
}
