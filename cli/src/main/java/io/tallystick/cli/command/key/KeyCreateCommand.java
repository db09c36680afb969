package io.tallystick.cli.command.key;

import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code key create}. */
@Command(
    description = {
      "Create an Ed25519 key. The private key is written to a PKCS#8 PEM file that only you can"
          + " read; the public key and its id are printed.",
      "Never overwrites an existing file."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick key create bank-a.pem",
      "  ./tallystick key create operator.pem --json"
    })
public final class KeyCreateCommand extends ResultCommand {

  @Parameters(index = "0", paramLabel = "FILE", description = "Target file for the private key.")
  Path file;

  @Override
  public Integer call() throws IOException {
    SigningKey key = SigningKey.generate();
    KeyFile.write(file, key);
    KeyText.print(console(), output, file, key);
    return ExitCode.DONE;
  }
}
