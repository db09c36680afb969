package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.options.HelpOption;
import io.tallystick.program.cli.ProgramCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code issuer key add}. */
@Command(
    description = {
      "Store the key that an issuer has chosen for the tokens in its files.",
      "Files cleared from now on use it; cards serve uses it after its next start."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B issuer-b.key"})
final class IssuerKeyCommand extends ProgramCommand {
  @Parameters(index = "0", paramLabel = "MEMBER", description = "The issuer's short name.")
  String member;

  @Parameters(index = "1", paramLabel = "FILE", description = "Contains the key: 64 hex digits.")
  Path file;

  @Mixin final HelpOption help = new HelpOption();

  @Mixin final CardKeyOptions cardKeys = new CardKeyOptions();

  @Override
  public Integer call() throws IOException {
    String digits = Files.readString(file).strip();
    if (!digits.matches("[0-9a-fA-F]{" + 2 * CardKeys.KEY_BYTES + "}")) {
      // The message does not quote the key.
      throw usage(file + " holds no key of " + 2 * CardKeys.KEY_BYTES + " hex digits");
    }
    String issuer = member.toUpperCase(Locale.ROOT);
    cardKeys.keep(context, keys -> keys.with(issuer, HexFormat.of().parseHex(digits)));
    print("the key of " + issuer + " is kept in " + cardKeys.file);
    return DONE;
  }
}
