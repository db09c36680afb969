package io.tallystick.settlement;

import io.tallystick.settlement.Views.StatusRow;
import java.util.Optional;

/** A node's own state, read from memory. */
public interface NodeState {
  StatusRow status();

  /** Why transfers cannot settle through the node now; empty if they can. */
  Optional<String> notReadyBecause();

  /** How far a test has moved the ledger's time ahead of the wall clock, ns. */
  default long skippedNanos() {
    return 0;
  }
}
