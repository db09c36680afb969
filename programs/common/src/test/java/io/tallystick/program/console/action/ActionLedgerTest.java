package io.tallystick.program.console.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A dialog says "Done" only if its step has booked something, and otherwise "Nothing changed". */
class ActionLedgerTest {
  private final Ledger ledger = InMemoryLedger.unsigned(any -> true);

  private boolean changes(long id, int code) {
    ActionLedger step = new ActionLedger(ledger, ledger::open);
    step.open(
        List.of(
            new AccountDraft("mark", Ops.LEDGER, 700, Set.of()),
            new AccountDraft("marked", Ops.LEDGER, 700, Set.of())));
    Posting row = Posting.of(new Id(1, id), code, new Movement("mark", "marked", 0, Ops.LEDGER));
    assertThat(step.submit(List.of(row)).join().get(0).isSettled()).isTrue();
    return step.hasChanged();
  }

  @Test
  void neitherARepeatNorTheDigestOfASnapshotIsAChange() {
    assertThat(changes(1, Codes.BANK_REFERENCE)).isTrue();
    assertThat(changes(1, Codes.BANK_REFERENCE)).isFalse();
    assertThat(changes(2, Codes.SNAPSHOT_ANCHOR)).isFalse();
  }
}
