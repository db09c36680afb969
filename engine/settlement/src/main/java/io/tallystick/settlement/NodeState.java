package io.tallystick.settlement;

import io.tallystick.settlement.Views.StatusRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A node's own state, read from memory. */
public interface NodeState {
  StatusRow status();

  /** Why transfers cannot settle through the node now; empty if they can. */
  Optional<String> notReadyBecause();

  /**
   * Completes once the node has sealed all that it knows to be settled. It never fails, and waits
   * only briefly for a node that is behind or whose disk stalls.
   */
  default CompletionStage<?> sealSettled() {
    return CompletableFuture.completedStage(null);
  }

  /** How far a test has moved the ledger's time ahead of the wall clock, ns. */
  default long skippedNanos() {
    return 0;
  }
}
