package io.tallystick.program.ledger;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The ledger's interface for programs. Every method can be retried after any failure: ids prevent
 * duplicates. A class that needs only one of its parts takes that part.
 *
 * <p>Any participant can write a transfer with a program's code and note. Searches, histories and
 * lookups therefore return only what the program's own participant submitted between the
 * {@linkplain AccountKind programs' accounts}. Everything else on these accounts is {@linkplain
 * #foreign foreign}.
 */
public interface Ledger
    extends LedgerWrites,
        LedgerBalances,
        LedgerLookups,
        LedgerSearches,
        LedgerApprovals,
        LedgerRecoveries {

  /** Where snapshots of what was read from this ledger belong; empty if none are kept. */
  Optional<Path> snapshotFolder();

  /** Reports a condition that stops nothing to the operator. */
  void warn(String message);
}
