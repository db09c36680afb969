package io.tallystick.account.guard;

import io.tallystick.account.AccountEngine;
import io.tallystick.account.error.AccountError;
import io.tallystick.account.policy.KnownUse;
import io.tallystick.account.policy.WindowUse;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.guard.ClaimRequest;
import io.tallystick.ledger.guard.ClaimResult;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.PolicyBytes;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Claims an account: submits the claim to the log, then reads the previous usage. An actor's
 * authority starts when the ledger has applied the claim. Only then is the usage read, so that it
 * includes all grants of earlier actors.
 */
final class AccountClaim {

  private static final long DEADLINE_S = 10;
  private static final long RETRY_AFTER_MS = 1_000;

  private final AccountEngine engine;
  private final SecureRandom random = new SecureRandom();

  AccountClaim(AccountEngine engine) {
    this.engine = engine;
  }

  /**
   * Authority over an account.
   *
   * @param incarnation included in each grant
   * @param use previous debits, oldest first
   */
  record Authority(long incarnation, List<WindowUse.Debits> use) {}

  /**
   * Claims an account; fails with {@code policy_unavailable} or {@code policy_superseded}.
   *
   * @param known the newest claim covered when the journal was read; later claimants may have
   *     written more
   */
  CompletionStage<Authority> of(Id account, long known, long policyVersion, Policy policy) {
    return engine
        .guard(account)
        .thenCompose(
            before -> {
              if (ClaimFence.of(before) != known) {
                throw superseded("another actor has claimed the account");
              }
              return claim(account, policyVersion, policy);
            });
  }

  private CompletionStage<Authority> claim(Id account, long policyVersion, Policy policy) {
    Id claim = new Id(random.nextLong(), random.nextLong() | 1);
    byte[] row = new byte[ClaimRequest.BYTES];
    ClaimRequest.write(row, 0, account, claim, policyVersion, PolicyBytes.digest(policy));
    Body body = new Body(BodyKind.CLAIMS, 1, row, List.of(), false);
    return engine
        .submit(body, System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S))
        .thenCompose(
            outcome -> {
              requireCreated(ClaimResult.of(outcome.results()[0]));
              return engine.guard(account);
            })
        .thenCompose(
            guard -> {
              GuardView own = own(guard, claim);
              return use(account, own, policy)
                  .thenApply(use -> new Authority(own.incarnation(), use));
            });
  }

  private static void requireCreated(ClaimResult result) {
    switch (result) {
      case CREATED, EXISTS -> {}
      case POLICY_SUPERSEDED, POLICY_DIGEST_DIFFERS ->
          throw superseded("the account was claimed with another policy");
      default ->
          throw PersistenceError.POLICY_UNAVAILABLE.retry(
              "the account cannot be claimed: " + result.wireName(), RETRY_AFTER_MS);
    }
  }

  private static TallystickException superseded(String why) {
    return AccountError.POLICY_SUPERSEDED.retry(why, RETRY_AFTER_MS);
  }

  private static GuardView own(Optional<GuardView> guard, Id claim) {
    if (guard.isEmpty() || !guard.get().claim().equals(claim)) {
      throw PersistenceError.POLICY_UNAVAILABLE.retry(
          "another node has claimed the account", RETRY_AFTER_MS);
    }
    return guard.get();
  }

  private CompletionStage<List<WindowUse.Debits>> use(Id account, GuardView own, Policy policy) {
    long longest = policy.longestWindowNanos();
    if (longest == 0 || own.days().isEmpty()) {
      return CompletableFuture.completedFuture(List.of());
    }
    return engine
        .recent(account, Math.max(0, own.claimedAt() - longest))
        .thenApply(recent -> KnownUse.of(own.days(), recent.newestFirst(), recent.readFrom()));
  }
}
