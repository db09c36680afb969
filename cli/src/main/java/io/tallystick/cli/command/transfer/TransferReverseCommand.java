package io.tallystick.cli.command.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.RowAnswer;
import io.tallystick.cli.command.common.SubmissionCommand;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.PartialReversal;
import io.tallystick.client.Reversals;
import io.tallystick.options.WaitingOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code transfer reverse}. */
@Command(
    description = {
      "Reverse a transfer, or a part of it. Running the command again moves nothing more.",
      "A transfer's reversals never exceed it. After a refusal, for example for lack of funds, run the command"
          + " again; a part then requires a new --id."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick transfer reverse t-1 --amount 10.00 --id refund-1",
      "  ./tallystick transfer reverse t-1"
    })
public final class TransferReverseCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "ID", description = "The transfer to reverse.")
  String id;

  @Option(
      names = "--amount",
      paramLabel = "DECIMAL",
      description = "The part to return, such as 10.00; requires --id (default: all that is left).")
  String amount;

  @Option(
      names = "--id",
      paramLabel = "ID",
      description = "Your own id for this part, so that a retry cannot pay twice.")
  String partId;

  @Mixin final WaitingOption waiting = new WaitingOption();

  private LedgerInfo ledger;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    Reversals reversals = new Reversals(api, id("transfer", id));
    JsonNode answer =
        part(this, () -> ledger(api), partId, amount)
            .map(part -> reverse(api, reversals, part))
            .orElseGet(reversals::reverse);
    String reversal =
        "reversal " + (partId == null ? Json.text(answer, "id") : partId) + " of transfer " + id;
    output.print(
        answer,
        () -> {
          RowAnswer.print(console(), api, reversal, "settled", answer);
          if (RowAnswer.isDone(answer) && answer.has("amount")) {
            out().println("amount: " + inUnits(api, Json.text(answer, "amount")));
          }
        });
    RowAnswer.requireWritten(console(), reversal, "the command", answer);
    return RowAnswer.exitCode(answer, waiting);
  }

  /** The server states amounts in minor units, but {@code --amount} is a decimal. */
  private JsonNode reverse(ApiClient api, Reversals reversals, PartialReversal part) {
    try {
      return reversals.reverse(part);
    } catch (TallystickException refusal) {
      if (!refusal.isAnyOf(List.of(ApiError.REVERSAL_EXCEEDS_REST, ApiError.REVERSALS_TOO_MANY))) {
        throw refusal;
      }
      JsonNode transfer = api.get("/v1/transfers/" + ApiClient.encode(id("transfer", id)));
      long rest = transfer.path("amount").asLong() - transfer.path("reversed_amount").asLong();
      String left = inUnits(api, Long.toString(rest));
      throw TallystickException.of(
          refusal.kind(),
          refusal.code(),
          refusal.is(ApiError.REVERSAL_EXCEEDS_REST)
              ? "--amount %s: only %s is left to reverse".formatted(amount, left)
              : "--amount %s: the transfer's last possible reversal must return all that is left, %s"
                  .formatted(amount, left));
    }
  }

  private LedgerInfo ledger(ApiClient api) {
    if (ledger == null) {
      ledger = SubmissionCommand.ledgerOfTransfer(api, id("transfer", id));
    }
    return ledger;
  }

  private String inUnits(ApiClient api, String minorUnits) {
    try {
      return ledger(api).amountWithCode(minorUnits);
    } catch (TallystickException unreadable) {
      // A key that may submit is not always allowed to read.
      return minorUnits + " minor units";
    }
  }

  /** The part that {@code --id} and {@code --amount} describe; empty if both are null. */
  static Optional<PartialReversal> part(
      ClientCommand command, Supplier<LedgerInfo> ledger, String id, String amount) {
    if ((id == null) != (amount == null)) {
      throw command.usage(
          "a partial reversal requires both --amount and an --id of your own, such as refund-1");
    }
    return command
        .optionalId("--id", id)
        .map(own -> PartialReversal.of(own, command.minorUnits(amount, ledger.get())));
  }
}
