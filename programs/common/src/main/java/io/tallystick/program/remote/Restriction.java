package io.tallystick.program.remote;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Restricts accounts, so that no other participant can credit them. If the ledger refuses, it warns
 * once and leaves them as they are. Thread-safe.
 */
final class Restriction {
  private final LedgerClient client;
  private final Consumer<String> warnings;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  Restriction(LedgerClient client, Consumer<String> warnings) {
    this.client = client;
    this.warnings = warnings;
  }

  /** Restricts all remaining accounts. {@code control} is last, so its flag stands for all. */
  void restrict(Collection<String> accounts) {
    List<String> names =
        accounts.stream().sorted(Comparator.comparing(name -> name.equals(Ops.CONTROL))).toList();
    try {
      for (int from = 0; from < names.size(); from += Ledger.ROWS_MAX) {
        List<String> part = names.subList(from, Math.min(names.size(), from + Ledger.ROWS_MAX));
        Optional<RowResult> refusal =
            client.restrictAccounts(part).stream().filter(row -> !row.isSettled()).findFirst();
        if (refusal.isPresent()) {
          warn("the ledger refused: " + refusal.get().result());
          return;
        }
      }
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.FORBIDDEN) {
        throw e;
      }
      warn("run any command with a key that has the role submit");
    }
  }

  private void warn(String remedy) {
    if (!hasWarned.getAndSet(true)) {
      warnings.accept(
          "accounts_unrestricted: other participants can still credit the program's accounts; "
              + remedy);
    }
  }
}
