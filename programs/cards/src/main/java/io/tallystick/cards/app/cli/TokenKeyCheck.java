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
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the check value of the network's token key on the ledger. Under another key a card has
 * another token, so its records would clear without charging it. Not thread-safe.
 */
final class TokenKeyCheck {
  private final Ledger ledger;
  private final Path file;
  private final Id checkValue;
  private boolean mayReplace;

  /**
   * @param mayReplace whether the operator has given up the recorded key
   */
  TokenKeyCheck(Ledger ledger, Path file, CardKeys keys, boolean mayReplace) {
    this.ledger = ledger;
    this.file = file;
    this.checkValue = CardTokens.checkValue(keys);
    this.mayReplace = mayReplace;
  }

  /** All keys of the ledger, oldest first. They are numbered, so no search reads the history. */
  static List<Settled> recorded(Ledger ledger) {
    return Stream.iterate(0, number -> number + 1)
        .map(number -> ledger.find(id(number)))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  private static Id id(int number) {
    return new Ids().of("token-key/" + number);
  }

  /** Refuses another key than the current one. Writes nothing, since an acceptor's key cannot. */
  void verify() {
    isCurrent(recorded(ledger));
  }

  /** Verifies the key, and records it if it is new. It replaces another key at most once. */
  void record() {
    List<Settled> recorded = recorded(ledger);
    if (isCurrent(recorded)) {
      mayReplace = false;
    } else if (hasAccounts()) {
      Posting record =
          Posting.of(id(recorded.size()), Code.TOKEN_KEY, Accounts.none())
              .with(new UserData(checkValue, 0, 0));
      List<RowResult> results = ledger.submit(List.of(record)).join();
      mayReplace = false;
      // Another machine may have taken this number for its key.
      verify();
      Answers.allSettled(results);
    }
  }

  /** Before the first tables, no record can clear. */
  private boolean hasAccounts() {
    return new Catalogue(ledger).inForce(TableName.MEMBERS, Long.MAX_VALUE).isPresent();
  }

  /** Fails if the key is neither the current one nor allowed to become it. */
  private boolean isCurrent(List<Settled> recorded) {
    if (recorded.isEmpty()) {
      return false;
    }
    Settled current = recorded.get(recorded.size() - 1);
    boolean isOurs = current.data().data128().equals(checkValue);
    if (!isOurs && !mayReplace) {
      throw CardError.CARD_KEY_WRONG.error(
          "%s does not have the token key that this ledger has used since %s, so cards would not be found or charged. Copy the right file here, or name it with --card-keys. If the ledger's key is lost for good or was the wrong one, add --new-card-keys once"
              .formatted(file, current.time().truncatedTo(ChronoUnit.SECONDS)));
    }
    return isOurs;
  }
}
