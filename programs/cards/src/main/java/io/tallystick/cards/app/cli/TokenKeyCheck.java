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
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.NumberedTransfers.Numbered;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;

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

  /** The record of the ledger's current key; number 0 if it has none. */
  static Numbered recorded(Ledger ledger) {
    return new NumberedTransfers(ledger, TokenKeyCheck::id).last();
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
    Numbered recorded = recorded(ledger);
    if (isCurrent(recorded)) {
      mayReplace = false;
    } else if (hasAccounts()) {
      Posting record =
          Posting.of(id(recorded.number() + 1), Code.TOKEN_KEY, Accounts.none())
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
  private boolean isCurrent(Numbered recorded) {
    if (recorded.number() == 0) {
      return false;
    }
    Settled current = recorded.transfer();
    boolean isOurs = current.data().data128().equals(checkValue);
    if (!isOurs && !mayReplace) {
      throw CardError.CARD_KEY_WRONG.error(
          "%s does not have the token key that this ledger has used since %s, so cards would not be found or charged. Copy the right file here, or name it with --card-keys. If the ledger's key is lost for good or was the wrong one, add --new-card-keys once"
              .formatted(file, current.time().truncatedTo(ChronoUnit.SECONDS)));
    }
    return isOurs;
  }
}
