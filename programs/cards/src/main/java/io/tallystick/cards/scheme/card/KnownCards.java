package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import io.tallystick.program.projection.SnapshotFormat;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The latest state of every card, in about 150 bytes each. One thread applies changes; any may
 * read.
 */
public final class KnownCards implements Projection.State {
  private final Map<String, Terms> byToken = new ConcurrentHashMap<>();

  /** Few are distinct, so cards share them. */
  private final Map<Terms, Terms> shared = new HashMap<>();

  /** A {@link CardState} without its token. */
  private record Terms(
      String issuer,
      String currency,
      int number,
      YearMonth expiry,
      Optional<YearMonth> oldExpiry,
      CardStatus status) {}

  private record SavedCard(String token, Terms terms) {}

  /** Reads nothing yet. */
  public static Projection<KnownCards> of(Ledger ledger) {
    Feed changes = Feed.ofCodes(Code.CARD_STATE);
    SnapshotFormat<KnownCards> format =
        KryoFormat.ofParts(SavedCard.class, KnownCards::saved, KnownCards::restore)
            .sharing(Terms.class);
    return new Projection<>(
        ledger, Projection.Definition.of("card-states-2", changes, KnownCards::new, format));
  }

  private Stream<SavedCard> saved() {
    return byToken.entrySet().stream().map(card -> new SavedCard(card.getKey(), card.getValue()));
  }

  private void restore(SavedCard card) {
    put(card.token(), card.terms());
  }

  @Override
  public void apply(Settled change) {
    CardState card = CardState.of(change);
    CardAccounts accounts = card.accounts();
    put(
        card.token(),
        new Terms(
            accounts.issuer(),
            accounts.currency(),
            card.number(),
            card.expiry(),
            card.oldExpiry(),
            card.status()));
  }

  private void put(String token, Terms terms) {
    byToken.put(token, shared.computeIfAbsent(terms, first -> first));
  }

  public Optional<CardState> find(String token) {
    return Optional.ofNullable(byToken.get(token))
        .map(
            terms ->
                new CardState(
                    new CardAccounts(token, terms.issuer(), terms.currency()),
                    terms.number(),
                    terms.expiry(),
                    terms.oldExpiry(),
                    terms.status()));
  }

  public int size() {
    return byToken.size();
  }
}
