package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Names the issuers that an import switches to forwarded messages. Create it before the import. */
final class IssuerSwitch {
  private final Catalogue catalogue;
  private final List<String> notSwitched;

  IssuerSwitch(Ledger ledger) {
    catalogue = new Catalogue(ledger);
    notSwitched =
        catalogue.latest(Set.of(TableName.MEMBERS)).members().values().stream()
            .filter(member -> !member.hasSwitched() && !member.left())
            .map(Member::code)
            .toList();
  }

  /** After the import, which may wait for approval. Empty if every issuer had switched before. */
  Optional<String> notice(boolean hasMembers) {
    if (notSwitched.isEmpty()) {
      return Optional.empty();
    }
    Tables now = catalogue.latest(Set.of(TableName.MEMBERS, TableName.BINS, TableName.LINKS));
    List<String> issuers = now.issuers().stream().filter(notSwitched::contains).toList();
    if (issuers.isEmpty()) {
      return Optional.empty();
    }
    String text;
    if (now.members().get(issuers.get(0)).hasSwitched()) {
      text = "switched to forwarded messages: %s";
    } else if (hasMembers) {
      text = "once approved, this import switches to forwarded messages: %s";
    } else {
      text =
          "not switched to forwarded messages: %s. Their requests get 91 until you import members again";
    }
    return Optional.of(text.formatted(String.join(", ", issuers)));
  }
}
