package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.projection.Projection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What a program that clears files knows of the cards whose balances are on the ledger, and of
 * their holds. It loads each projection at its first use. Not thread-safe.
 */
public final class KeptCards {
  private static final long SNAPSHOT_EVERY_NS = TimeUnit.MINUTES.toNanos(5);

  private final Ledger ledger;
  private Projection<KnownCards> cards;
  private Projection<PostableHolds> holds;
  private Set<String> issuerAccounts = Set.of();
  private Set<String> issuers = Set.of();
  private boolean areHoldsRead;
  private long epoch;
  private long savedNs;

  /** Where the money of a record's card is. */
  public enum Place {
    AT_ISSUER,
    ON_LEDGER,
    /**
     * On the ledger, but in another currency or with another issuer, so nothing is booked there.
     */
    IN_OTHER_ACCOUNTS
  }

  /** Knows no card before {@link #refresh}. */
  public KeptCards(Ledger ledger) {
    this.ledger = ledger;
    forget();
  }

  private void forget() {
    cards = KnownCards.of(ledger);
    holds = PostableHolds.of(ledger, Runtime.getRuntime().maxMemory());
  }

  /** The accounts of those members that keep cards here, one for each currency. */
  public static Set<String> issuerAccounts(Ledger ledger, Collection<Member> members) {
    List<String> possible = new ArrayList<>();
    for (Member member : members) {
      member
          .currencies()
          .forEach(one -> possible.add(CardholderAccounts.issuer(member.code(), one)));
    }
    return ledger.cardholderBalances(possible).keySet();
  }

  /**
   * Reads which issuers keep cards here, before each file. The records of all others cost no
   * further request.
   */
  public void refresh(Collection<Member> members) {
    issuerAccounts = issuerAccounts(ledger, members);
    issuers = issuerAccounts.stream().map(Accounts::memberOf).collect(Collectors.toSet());
    areHoldsRead = false;
    long current = issuers.isEmpty() ? epoch : ledger.epoch();
    if (current != epoch) {
      // A restore may have discarded holds, and the post of one would use up its id.
      epoch = current;
      forget();
    }
    long readNs = Math.max(cards.cursorNs(), holds.cursorNs());
    if (readNs > savedNs + SNAPSHOT_EVERY_NS) {
      savedNs = readNs;
      cards.saveIfDue();
      holds.saveIfDue();
    }
  }

  /**
   * A hold that was open when the file's first one was sought. It may have ended since, and {@link
   * PostableHolds an absence proves nothing}.
   */
  public Optional<PostableHolds.Hold> hold(long networkId, CardAccounts card, String acquirer) {
    if (networkId == 0 || !issuers.contains(card.issuer())) {
      return Optional.empty();
    }
    if (!areHoldsRead) {
      holds.catchUp();
      areHoldsRead = true;
    }
    return holds.state().find(networkId, card, acquirer);
  }

  /**
   * Finds cards as records name them. The ledger cannot refuse a record that has wrongly left out
   * its card, so this catches up before it takes any card for unknown.
   */
  public Function<CardAccounts, Place> find(Collection<CardAccounts> named) {
    if (named.stream()
        .anyMatch(card -> issuers.contains(card.issuer()) && place(card) == Place.AT_ISSUER)) {
      cards.catchUp();
    }
    return this::place;
  }

  private Place place(CardAccounts named) {
    if (!issuers.contains(named.issuer())) {
      return Place.AT_ISSUER;
    }
    return cards
        .state()
        .find(named.token())
        .map(
            card ->
                card.accounts().currency().equals(named.currency())
                    && issuerAccounts.contains(named.issuerAccount()))
        .map(fits -> fits ? Place.ON_LEDGER : Place.IN_OTHER_ACCOUNTS)
        .orElse(Place.AT_ISSUER);
  }

  public boolean hasIssuer(String member) {
    return issuers.contains(member);
  }

  /** By ARN, the accounts of those sales' cards that are kept here in the sale's currency. */
  public Map<String, CardAccounts> of(Map<String, Original> sales) {
    Map<String, CardAccounts> named = new HashMap<>();
    sales.forEach(
        (arn, sale) -> {
          if (hasIssuer(sale.issuer())) {
            named.put(
                arn,
                new CardAccounts(
                    sale.token(), sale.issuer(), sale.principal().movement().ledger()));
          }
        });
    Function<CardAccounts, Place> places = find(named.values());
    named.values().removeIf(card -> places.apply(card) != Place.ON_LEDGER);
    return named;
  }
}
