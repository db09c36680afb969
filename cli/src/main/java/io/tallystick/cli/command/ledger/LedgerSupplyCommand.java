package io.tallystick.cli.command.ledger;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.client.BalanceSheet;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.options.ExitCode;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import io.tallystick.toolkit.receipt.CheckedSupply;
import io.tallystick.toolkit.receipt.LogState;
import io.tallystick.toolkit.receipt.ReceiptFetch;
import io.tallystick.toolkit.receipt.SupplyFetch;
import io.tallystick.toolkit.receipt.SupplyReceipt;
import io.tallystick.toolkit.register.IssuedLedger;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ledger supply show}. */
@Command(
    description = "Show the supply of an issued ledger and, on request, prove it.",
    footer = {
      "",
      "Examples:",
      "  ./tallystick ledger supply show ACME",
      "  ./tallystick ledger supply show ACME --receipt supply.txt"
    })
public final class LedgerSupplyCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "CODE", description = "Ledger code or number.")
  String ledger;

  @Option(
      names = "--receipt",
      paramLabel = "FILE",
      description =
          "Book a transfer of 0 on the issue account, and write the account's whole history with proofs, for receipt verify.")
  Path file;

  @Override
  protected int run(LedgerClient client) throws IOException {
    IssuedLedger issued = IssuedLedger.read(client.api(), ledger);
    BalanceSheet now = issued.now(client);
    if (file == null) {
      print(issued.info(), issued.supply(now), now.timestampNs());
      return ExitCode.DONE;
    }
    CheckedSupply proved = writeReceipt(client, issued);
    print(proved.ledger(), proved.supply(), proved.timestampNs());
    LogState.of(client.api()).receiptWarning().ifPresent(this::note);
    note("receipt in " + file);
    return ExitCode.DONE;
  }

  /** Checks a draft first, so that a failed fetch leaves an earlier receipt in place. */
  private CheckedSupply writeReceipt(LedgerClient client, IssuedLedger issued) throws IOException {
    Path draft = Files.createTempFile("tallystick-supply", ".txt");
    // Also after Ctrl-C.
    draft.toFile().deleteOnExit();
    try {
      ReceiptFetch proofs = ReceiptFetch.patient(client.api(), server.options().participant());
      try (ProgressLine progress = progress();
          Writer out = Files.newBufferedWriter(draft)) {
        new SupplyFetch(client, issued, proofs)
            .fetch(
                UUID.randomUUID().toString(),
                out,
                done -> progress.update(() -> Quantities.count(done) + " records proved"));
      }
      CheckedSupply proved = CheckedSupply.of(SupplyReceipt.open(draft).orElseThrow());
      try (OutputStream out = Files.newOutputStream(file)) {
        Files.copy(draft, out);
      }
      return proved;
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private void print(LedgerInfo info, long supply, long timestampNs) {
    String time = Times.formatNanos(timestampNs);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("ledger", info.code()).put("supply", Long.toString(supply));
    json.put("timestamp", Long.toString(timestampNs)).put("time", time);
    String text = "supply " + info.amountWithCode(Long.toString(supply)) + " at " + time;
    output.print(json, () -> out().println(text));
  }
}
