package io.tallystick.storage.archive;

import io.tallystick.ledger.LedgerReads;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.protocol.Id;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Reads the claims of a running node between two batches. */
final class LedgerClaims implements Claims {
  private final Pipelines pipelines;

  LedgerClaims(Pipelines pipelines) {
    this.pipelines = pipelines;
  }

  @Override
  public boolean anyGuarded() {
    return pipelines.anyGuardedAccount();
  }

  @Override
  public CompletionStage<?> barrier() {
    return pipelines.appliedBarrier();
  }

  @Override
  public CompletionStage<Map<Id, Long>> policyVersions(int from, int countMax) {
    return pipelines.read(() -> pipelines.ledgerReads().policyVersions(from, countMax));
  }

  @Override
  public CompletionStage<Optional<Claim>> of(Id account) {
    return pipelines.read(
        () -> {
          LedgerReads ledger = pipelines.ledgerReads();
          return Optional.ofNullable(ledger.guard(account.high(), account.low()))
              .map(view -> new Claim(name(ledger, account), view));
        });
  }

  private static String name(LedgerReads ledger, Id account) {
    return Objects.requireNonNullElse(
        ledger.accountName(account.high(), account.low()), account.toHex());
  }
}
