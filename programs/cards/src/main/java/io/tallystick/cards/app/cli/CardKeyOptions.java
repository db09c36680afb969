package io.tallystick.cards.app.cli;

import io.tallystick.cards.app.demo.DemoRun;
import io.tallystick.cards.app.mailbox.KeyPlace;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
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
              + " missing, unless the ledger has tokens. Its password is read from the environment variable "
              + PASSWORD
              + ".")
  Path file;

  @Option(
      names = "--new-card-keys",
      description =
          "Use this key file, or create it, although the ledger has tokens of another key. Known cards, and their earlier"
              + " transactions, are then no longer recognised.")
  boolean mayReplace;

  /** A command records its key with this, just before it books with tokens. */
  TokenKeyCheck check(Ledger ledger, CardKeys keys) {
    return new TokenKeyCheck(ledger, file, keys, mayReplace);
  }

  /** The keys, which must be the ledger's, and are created only for a ledger without tokens. */
  CardKeys keys(ProgramContext context, Ledger ledger) throws IOException {
    if (!mayReplace && !place(context).exists() && hasTokens(ledger)) {
      throw CardError.CARD_KEYS_MISSING.error(
          file
              + " is missing, but the ledger already has a token key, and a new key would give"
              + " every card another token. Restore the file from its backup, or name it with"
              + " --card-keys. If it is lost for good, add --new-card-keys once");
    }
    CardKeys keys = keys(context);
    check(ledger, keys).verify();
    return keys;
  }

  private static boolean hasTokens(Ledger ledger) {
    if (TokenKeyCheck.recorded(ledger).number() > 0) {
      return true;
    }
    // A demonstration discards its key, so there is no file to restore.
    return !DemoRun.hasSetUp(ledger)
        && (ledger.latest(Query.of(Code.FILE_TAKEN)).isPresent()
            || ledger.latest(Query.of(Code.CARD_LOAD)).isPresent());
  }

  private CardKeys keys(ProgramContext context) throws IOException {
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
    if (!mayReplace && !place(context).exists()) {
      throw CardError.CARD_KEYS_MISSING.error(
          file
              + " is missing: name the network's key file with --card-keys. If the network has"
              + " none yet, add --new-card-keys");
    }
    // Creates missing keys.
    keys(context);
    place(context).change(change);
  }

  private KeyPlace place(ProgramContext context) {
    String password = context.environment().get(PASSWORD);
    if (password == null || password.isEmpty()) {
      throw CardError.CARD_PASSWORD_MISSING.error(
          "set " + PASSWORD + " to the password of " + file + ", or to a new one");
    }
    return new KeyPlace(file, password.toCharArray());
  }
}
