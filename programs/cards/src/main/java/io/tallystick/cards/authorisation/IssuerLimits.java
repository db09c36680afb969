package io.tallystick.cards.authorisation;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.window.Exposure;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.LedgerBalances;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps issuers within their {@code stop_at}. It reads their exposure from the ledger, and adds
 * this acceptor's own holds in between. Thread-safe.
 */
public final class IssuerLimits {
  /** Until its next reading, an acceptor may reserve one such part of the headroom unverified. */
  static final int HEADROOM_PARTS = 16;

  private final LedgerBalances ledger;

  /** By issuer's account: the sum of this acceptor's changes of holds. */
  private final Map<String, AtomicLong> changes = new ConcurrentHashMap<>();

  /** By issuer's account: the value of that sum at which the limit is reached. */
  private volatile Map<String, Long> thresholds = Map.of();

  /** By issuer's account: its cap, if that is an amount. */
  private volatile Map<String, Cap> limited = Map.of();

  /** By issuer's account: the sum of the claims that have ended. */
  private final Map<String, Long> endedClaims = new ConcurrentHashMap<>();

  /** By issuer's account: the sum of all claims up to which none has to be verified. */
  private volatile Map<String, Long> allowances = Map.of();

  /** By issuer's account: the sum of the reservations that are on their way to the ledger. */
  private final Map<String, AtomicLong> claims = new ConcurrentHashMap<>();

  IssuerLimits(LedgerBalances ledger) {
    this.ledger = ledger;
  }

  void refresh(Collection<Cap> caps) {
    Map<String, Cap> stopping = new HashMap<>();
    Map<String, Long> nextThresholds = new HashMap<>();
    Map<String, Long> nextAllowances = new HashMap<>();
    for (Cap cap : caps) {
      String issuer = CardholderAccounts.issuer(cap.member(), cap.currency());
      stopping.put(issuer, cap);
      nextThresholds.put(issuer, changes(issuer).get());
      nextAllowances.put(issuer, endedClaims.getOrDefault(issuer, 0L));
    }
    headrooms(ledger, stopping, LedgerBalances.NOW)
        .forEach(
            (issuer, headroom) -> {
              nextThresholds.merge(issuer, headroom, Long::sum);
              nextAllowances.merge(issuer, headroom / HEADROOM_PARTS, Long::sum);
            });
    limited = stopping;
    allowances = nextAllowances;
    thresholds = nextThresholds;
  }

  /** By issuer's account: the minor units that remain below its limit; negative beyond it. */
  private static Map<String, Long> headrooms(
      LedgerBalances ledger, Map<String, Cap> caps, long holdsAtNs) {
    Map<Cap, Exposure> exposures = Exposure.read(ledger, caps.values(), holdsAtNs);
    Map<String, Long> headrooms = new HashMap<>();
    caps.forEach((issuer, cap) -> headrooms.put(issuer, cap.stopAt() - exposures.get(cap).total()));
    return headrooms;
  }

  private AtomicLong changes(String issuer) {
    return changes.computeIfAbsent(issuer, any -> new AtomicLong());
  }

  /**
   * Counts a settled change of holds.
   *
   * @param amount minor units; negative if released
   */
  public void held(CardAccounts card, long amount) {
    held(card.issuerAccount(), amount);
  }

  public void held(String issuerAccount, long amount) {
    changes(issuerAccount).addAndGet(amount);
  }

  /**
   * Counts a reservation before it settles, since no card's balance bounds a burst of them.
   *
   * @param isAdvice no issuer has approved it, so it may use only the first half of the limit.
   *     Otherwise one acquirer's advice could stop all others
   * @return ends the claim, once the outcome is {@linkplain #held counted}; empty beyond the limit
   */
  public synchronized Optional<Runnable> claim(
      String issuerAccount, long amount, boolean isAdvice) {
    AtomicLong claimed = claims.computeIfAbsent(issuerAccount, any -> new AtomicLong());
    Long threshold = thresholds.get(issuerAccount);
    Cap cap = limited.get(issuerAccount);
    long spared = isAdvice && cap != null ? cap.stopAt() / 2 : 0;
    if (threshold != null
        && claimed.get() + changes(issuerAccount).get() + amount + spared > threshold) {
      return Optional.empty();
    }
    claimed.addAndGet(amount);
    return Optional.of(() -> endClaim(issuerAccount, amount));
  }

  private synchronized void endClaim(String issuerAccount, long amount) {
    claims.get(issuerAccount).addAndGet(-amount);
    endedClaims.merge(issuerAccount, amount, Long::sum);
  }

  /** After a claim: whether those since the last reading exceed this acceptor's part. */
  public synchronized boolean isNear(String issuerAccount) {
    return endedClaims.getOrDefault(issuerAccount, 0L) + claims.get(issuerAccount).get()
        > allowances.getOrDefault(issuerAccount, Long.MAX_VALUE);
  }

  /** Reads whether an amount fits beside the holds of all acceptors as of a time on the ledger. */
  public CompletableFuture<Boolean> verify(
      String issuerAccount, long amount, long atNs, LedgerCalls calls) {
    Cap cap = limited.get(issuerAccount);
    return cap == null
        ? CompletableFuture.completedFuture(true)
        : calls.read(
            now -> headrooms(now, Map.of(issuerAccount, cap), atNs).get(issuerAccount) >= amount);
  }

  /** Whether a further hold of an amount, in minor units, would exceed the limit. */
  boolean isExceededBy(CardAccounts card, long amount) {
    String issuer = card.issuerAccount();
    Long threshold = thresholds.get(issuer);
    return threshold != null && changes(issuer).get() + amount > threshold;
  }
}
