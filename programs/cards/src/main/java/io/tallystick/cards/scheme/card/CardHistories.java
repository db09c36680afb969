package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Reads authorisations from cards' histories, no further back than needed. Thread-safe. */
public final class CardHistories {
  private final Ledger ledger;

  /**
   * All transfers with a network id.
   *
   * @param transfers oldest first
   * @param authorisations empty if nothing was held; different cards can share a network id
   */
  public record Trace(List<Settled> transfers, List<Authorisation> authorisations) {}

  public CardHistories(Ledger ledger) {
    this.ledger = ledger;
  }

  /** The time from which a history has every hold that was open at a given time. */
  public static long reachNs(Instant time) {
    return TimeUnit.SECONDS.toNanos(time.minus(CardHistory.REACH).getEpochSecond());
  }

  /**
   * A card's history from a time on.
   *
   * @param isEnough gets the transfers newest first, and may end the reading early
   */
  public CardHistory read(String token, long fromNs, Predicate<Settled> isEnough) {
    List<Settled> newestFirst = new ArrayList<>();
    ledger.history(token, fromNs, collector(newestFirst, isEnough));
    return new CardHistory(newestFirst);
  }

  private static Predicate<Settled> collector(
      List<Settled> newestFirst, Predicate<Settled> isEnough) {
    return row -> {
      if (row.data().data64() == 0) {
        return true;
      }
      newestFirst.add(row);
      return !isEnough.test(row);
    };
  }

  /** The history back to the request of an authorisation. */
  public CardHistory backTo(String token, long fromNs, long networkId) {
    return read(
        token, fromNs, row -> row.data().data64() == networkId && CardHistory.isOrigin(row));
  }

  /** The history back to the request of the authorisation that a message began or raised. */
  public CardHistory backTo(String token, long fromNs, Id message) {
    return backTo(token, fromNs, row -> row.data().data128().equals(message));
  }

  /** The history back to the request of the authorisation that has a certain transfer. */
  public CardHistory backTo(String token, long fromNs, Predicate<Settled> isSought) {
    Set<Long> networkId = new HashSet<>();
    return read(
        token,
        fromNs,
        row -> {
          if (isSought.test(row)) {
            networkId.add(row.data().data64());
          }
          return CardHistory.isOrigin(row) && networkId.contains(row.data().data64());
        });
  }

  /** Searches the whole ledger for a network id. */
  public Trace trace(long networkId) {
    SortedMap<Long, Settled> byTime = new TreeMap<>();
    ledger.forEach(
        Query.of(Code.MESSAGE).with(networkId), row -> byTime.put(row.timestampNs(), row));
    List<Authorisation> authorisations = new ArrayList<>();
    Set<String> tokens = new HashSet<>();
    for (Settled origin : ledger.find(Query.of(Code.HOLD).with(networkId))) {
      CardAccounts accounts = CardAccounts.of(origin.movement());
      if (CardHistory.isOrigin(origin) && tokens.add(accounts.token())) {
        Predicate<Settled> collect =
            row -> {
              if (row.data().data64() == networkId) {
                byTime.put(row.timestampNs(), row);
              }
              return true;
            };
        read(accounts.token(), origin.timestampNs(), collect.negate()).all().stream()
            .filter(one -> one.networkId() == networkId)
            .forEach(authorisations::add);
        ledger.history(accounts.debtAccount(), origin.timestampNs(), collect);
      }
    }
    return new Trace(List.copyOf(byTime.values()), authorisations);
  }
}
