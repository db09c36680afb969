package io.tallystick.cli.command.key;

import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.key.KeyFile;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code key show}. */
@Command(
    description = "Show the id and public key of a private key file.",
    footer = {"", "Example:", "  ./tallystick key show bank-a.pem"})
public final class KeyShowCommand extends ResultCommand {

  @Parameters(index = "0", paramLabel = "FILE", description = "The private key file.")
  Path file;

  @Override
  public Integer call() throws IOException {
    KeyText.print(console(), output, file, KeyFile.read(file));
    return ExitCode.DONE;
  }
}
