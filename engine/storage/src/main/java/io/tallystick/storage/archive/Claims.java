package io.tallystick.storage.archive;

import io.tallystick.ledger.guard.GuardView;
import io.tallystick.protocol.Id;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What the ledger knows of the policies of guarded accounts: their versions and digests. */
interface Claims {
  /** An account's newest claim; {@code name} is its id in hex if it has no name. */
  record Claim(String name, GuardView view) {}

  /** Whether the ledger has a guarded account; does not wait. */
  boolean anyGuarded();

  /** Completes when this node has applied everything that has settled. */
  CompletionStage<?> barrier();

  /** See {@code LedgerReads.policyVersions}. */
  CompletionStage<Map<Id, Long>> policyVersions(int from, int countMax);

  /** Empty if the account never had a policy. */
  CompletionStage<Optional<Claim>> of(Id account);
}
