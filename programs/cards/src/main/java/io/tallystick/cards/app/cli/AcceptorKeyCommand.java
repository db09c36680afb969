package io.tallystick.cards.app.cli;

import io.tallystick.cards.authorisation.AcceptorKey;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.client.RowResult;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.KeyResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code acceptor key add}. */
@Command(
    description = {
      "Register a limited key for acceptors: it can hold, void and mark messages.",
      "It can fund no card or member, and record no net. Requires the role admin."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} acceptor.pem"})
final class AcceptorKeyCommand extends LedgerCommand {
  @Parameters(
      paramLabel = "FILE",
      description = "The file that key create wrote, or its public key.")
  Path file;

  private record Answer(String result, List<String> limits) {}

  @Override
  protected int run(Ledger ledger) throws IOException {
    byte[] publicKey = KeyFile.readPublic(file);
    // Fails before the first load, which opens the accounts whose owner gets the key.
    new Catalogue(ledger).membersAsOf(Long.MAX_VALUE);
    // The key cannot open the accounts that vouch for its snapshots.
    ledger.open(SharedAccounts.anchors());
    List<KeyLimit> registered = AcceptorKey.LIMITS;
    RowResult result = connection.addLimitedKey(publicKey, registered);
    if (result.result().equals(KeyResult.KEY_ALREADY_USED.wireName())) {
      // The key is known, so this adds nothing: it only compares the limits.
      registered = AcceptorKey.UNCONFINED;
      result = connection.addLimitedKey(publicKey, registered);
    }
    if (!result.isSettled()) {
      throw CardError.KEY_REFUSED.error(
          "the ledger refused the key in %s: %s. It takes signed requests, and a key that was never registered otherwise: create one with ./tallystick key create"
              .formatted(file, result.result()));
    }
    if (!registered.equals(AcceptorKey.LIMITS)) {
      warn(
          "This key can also hold funds in favour of other participants' accounts. Rotate it: register a new key with this command, restart the acceptors with it, and revoke this one.");
    }
    List<String> limits = registered.stream().map(KeyLimit::text).toList();
    printJson(new Answer(result.result(), limits));
    String state = result.isCreated() ? "registered" : "was registered before";
    print(state + ", limited to " + String.join(", ", limits));
    print("Start each acceptor with: ./tallystick cards acceptor serve --key " + file);
    return DONE;
  }
}
