package io.tallystick.cards.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.exchange.KeyPlace;
import io.tallystick.cards.token.CardKeys;
import io.tallystick.program.cli.ProgramContext;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** Options of commands that read card numbers. */
final class CardKeyOptions {
  private static final String PASSWORD = "TALLYSTICK_CARDS_PASSWORD";

  @Option(
      names = "--card-keys",
      paramLabel = "FILE",
      defaultValue = "data/cards/keys.p12",
      description =
          "PKCS#12 file with the keys of card tokens (default: ${DEFAULT-VALUE}); created if"
              + " missing. Its password is read from the environment variable "
              + PASSWORD
              + ".")
  Path file;

  CardKeys keys(ProgramContext context) throws IOException {
    KeyPlace place = place(context);
    if (place.exists()) {
      return place.read();
    }
    CardKeys keys = place.create(new SecureRandom());
    context.err().println("made " + file + ": keep a copy, tokens depend on it");
    return keys;
  }

  /** Changes the keys in the file. */
  void keep(ProgramContext context, UnaryOperator<CardKeys> change) throws IOException {
    // Creates missing keys.
    keys(context);
    place(context).change(change);
  }

  private KeyPlace place(ProgramContext context) {
    String password = context.environment().get(PASSWORD);
    if (password == null || password.isEmpty()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "card_password_missing",
          "set " + PASSWORD + " to the password of " + file + ", or to a new one");
    }
    return new KeyPlace(file, password.toCharArray());
  }
}
