package io.tallystick.cli.command.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.Receipt;
import io.tallystick.cli.view.TransferView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.Toolkit;
import io.tallystick.toolkit.receipt.LogState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code transfer show}. */
@Command(
    description = "Show a transfer and, on request, its receipt.",
    footer = {
      "",
      "Examples:",
      "  ./tallystick transfer show t-1",
      "  ./tallystick transfer show t-1 --proof",
      "  ./tallystick transfer show t-1 --receipt payment.tlog-proof"
    })
public final class TransferShowCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "ID", description = "Name, number, UUID or internal id.")
  String id;

  @Option(
      names = "--proof",
      description = "Fetch the proof that the log contains the transfer, and check it locally.")
  boolean proof;

  @Option(
      names = "--receipt",
      paramLabel = "FILE",
      description =
          "Write a receipt that anyone can check offline, as soon as a signed checkpoint covers"
              + " the transfer.")
  Path receiptFile;

  record Proved(JsonNode transfer, JsonNode receipt) {}

  @Override
  protected int run(LedgerClient client) throws IOException {
    ApiClient api = client.api();
    String path = "/v1/transfers/" + ApiClient.encode(id("transfer", id));
    JsonNode transfer = api.get(path);
    if (receiptFile != null) {
      writeReceipt(client);
    }
    if (proof) {
      Receipt receipt =
          Receipt.of(api.get(path + "/proof")).of(id, transfer, api.asksForParticipant());
      print(api, transfer, receipt);
      return receipt.holds() ? ExitCode.DONE : ExitCode.REFUSED;
    }
    output.print(transfer, () -> printFacts(api, transfer));
    return ExitCode.DONE;
  }

  private void print(ApiClient api, JsonNode transfer, Receipt receipt) {
    if (output.json) {
      output.print(new Proved(transfer, receipt.toJson()));
    } else {
      printFacts(api, transfer);
      out().println();
      receipt.facts().print(out());
    }
  }

  private void printFacts(ApiClient api, JsonNode transfer) {
    TransferView.facts(id, transfer, Ledgers.read(api)).print(out());
  }

  private void writeReceipt(LedgerClient client) throws IOException {
    Files.writeString(receiptFile, Toolkit.on(client).receipt(id).write());
    LogState.of(client.api()).receiptWarning().ifPresent(this::note);
    err().println("receipt in " + receiptFile);
  }
}
