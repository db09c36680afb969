package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CardFileApproved;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The approval of a file of cards. It is no part of the fundings' chains, so it states their
 * totals.
 *
 * @param digest of the file's rows
 * @param isNamed whether its fundings name it, and a mark ends it. Earlier releases did neither
 */
public record FileApproval(Id digest, boolean isNamed) {
  /** In {@code user_data_32} of a named approval, of its fundings' repayments, and of its end. */
  private static final int NAMED = 1;

  /** Parses a request, or the mark that ends it. */
  public static FileApproval of(Settled row) {
    return new FileApproval(row.data().data128(), row.data().data32() == NAMED);
  }

  /** The digest in the repayment that follows a funding; {@link Id#ZERO} for none. */
  public static Id namedBy(Settled repayment) {
    return of(repayment).isNamed() ? of(repayment).digest() : Id.ZERO;
  }

  public Id id(Ids ids) {
    return CardFileApproved.id(digest, ids);
  }

  /** The debit of {@code control}. */
  public Posting request(List<CardEntry> funded, String who, Ids ids) {
    return Posting.of(id(ids), Code.CARD_LOAD, Ops.approval(Accounts.MARKED))
        .with(new UserData(digest, funded.size(), isNamed ? NAMED : 0))
        .with(CardFileApproved.of(digest, totals(funded), who).note());
  }

  /** The user data of a funding's repayment, if that is to name this approval. */
  Optional<UserData> name() {
    return isNamed ? Optional.of(new UserData(digest, 0, NAMED)) : Optional.empty();
  }

  /**
   * Follows the file's last funding, so that rows which were booked before leave nothing to use.
   */
  public Optional<Posting> end(Ids ids) {
    Id id = ids.of("card-file-funded/" + KeyedIds.hex(digest));
    return name().map(Posting.of(id, Code.CARD_LOAD, Accounts.none())::with);
  }

  private static Collection<CardFileApproved.Total> totals(List<CardEntry> funded) {
    Map<String, CardFileApproved.Total> totals = new TreeMap<>();
    for (CardEntry entry : funded) {
      totals.merge(
          entry.currency(),
          new CardFileApproved.Total(
              entry.currency(), Math.max(0, entry.amount()), Math.max(0, -entry.amount())),
          CardFileApproved.Total::plus);
    }
    return totals.values();
  }
}
