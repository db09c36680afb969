package io.tallystick.cli.command.receipt;

import io.tallystick.cli.command.common.ConsoleCommand;
import io.tallystick.options.ExitCode;
import io.tallystick.transparency.receipt.ReceiptPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code receipt page create}. */
@Command(
    description = {
      "Write a page that checks receipts in a browser, without a server or a connection.",
      "It verifies Ed25519 signatures only. If a policy needs ML-DSA, use receipt verify."
    },
    footer = {"", "Example:", "  ./tallystick receipt page create"})
public final class ReceiptPageCommand extends ConsoleCommand {

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "FILE",
      defaultValue = "receipt.html",
      description = "Where to write it (default: ${DEFAULT-VALUE}).")
  Path file;

  @Override
  public Integer call() throws IOException {
    Files.writeString(file, ReceiptPage.html());
    out().println("Open " + file.toAbsolutePath() + " in a browser.");
    return ExitCode.DONE;
  }
}
