package io.tallystick.program.ledger;

import io.tallystick.program.error.ProgramError;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Reports whether the ledger went back in time, and what it lost. */
public interface LedgerRecoveries {
  /** Asks the node each time. */
  LedgerIdentity identity();

  /** Increases whenever the ledger is restored or rebuilt, which may discard transfers. */
  long epoch();

  /** Empty if the ledger never went back. */
  Optional<Restore> lastRestore();

  /**
   * The pay-outs and orders of all the participant's programs that recoveries have discarded, by
   * the epoch that each began. Only a node whose folder was recovered has a list.
   */
  SortedMap<Long, List<Settled>> discarded();

  /**
   * Whether the ledger was recovered, and no operator has confirmed that yet. A bank may then have
   * executed orders that the ledger has forgotten.
   */
  default boolean holdsPayOuts() {
    return lastRestore().filter(Restore::holdsPayOuts).isPresent();
  }

  /** Called before money is paid out or an order is written, also for a repeat. */
  default void requirePayOutsAllowed() {
    if (holdsPayOuts()) {
      throw ProgramError.PAY_OUTS_HELD.error(
          "the ledger was restored and may have forgotten payments that the bank has made, so"
              + " nothing is paid out until an operator runs ./tallystick pay-out resume: see"
              + " docs/operate/recovery.md#resume-pay-outs");
    }
  }
}
