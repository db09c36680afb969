package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the check value of the network's token key on the ledger. Under another key a card has
 * another token, so its records would clear without charging it. Not thread-safe.
 */
final class TokenKeyCheck {
  private final Ledger ledger;
  private final Path file;
  private final Id checkValue;
  private final boolean mayReplace;
  private boolean isRecorded;

  /**
   * @param mayReplace whether the operator has given up the recorded key
   */
  TokenKeyCheck(Ledger ledger, Path file, CardKeys keys, boolean mayReplace) {
    this.ledger = ledger;
    this.file = file;
    this.checkValue = CardTokens.checkValue(keys);
    this.mayReplace = mayReplace;
  }

  /** The ledger's current record; empty until a command first books with tokens. */
  static Optional<Settled> recorded(Ledger ledger) {
    return ledger.latest(Query.of(Code.TOKEN_KEY));
  }

  /** Refuses another key than the recorded one. Writes nothing, as an acceptor's key cannot. */
  void verify() {
    recorded(ledger).ifPresent(this::verify);
  }

  private void verify(Settled recorded) {
    if (!mayReplace && !matches(recorded)) {
      throw CardError.CARD_KEY_WRONG.error(
          "%s does not have the token key that this ledger has used since %s, so cards would not be found or charged. Copy the right file here, or name it with --card-keys. If the ledger's key is lost for good or was the wrong one, add --new-card-keys once"
              .formatted(file, recorded.time().truncatedTo(ChronoUnit.SECONDS)));
    }
  }

  private boolean matches(Settled recorded) {
    return recorded.data().data128().equals(checkValue);
  }

  /** Verifies the key, and records it if it is new. Before the tables, nothing can be booked. */
  void record() {
    if (isRecorded || new Catalogue(ledger).inForce(TableName.MEMBERS, Long.MAX_VALUE).isEmpty()) {
      return;
    }
    Optional<Settled> recorded = recorded(ledger);
    recorded.ifPresent(this::verify);
    if (recorded.filter(this::matches).isEmpty()) {
      // Of two commands with different keys, only one gets this id.
      Id id = new Ids().of("token-key/" + recorded.map(Settled::timestampNs).orElse(0L));
      Posting record =
          Posting.of(id, Code.TOKEN_KEY, Accounts.none()).with(new UserData(checkValue, 0, 0));
      List<RowResult> results = ledger.submit(List.of(record)).join();
      verify();
      Answers.allSettled(results);
    }
    isRecorded = true;
  }
}
