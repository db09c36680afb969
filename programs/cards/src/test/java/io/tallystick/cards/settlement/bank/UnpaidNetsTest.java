package io.tallystick.cards.settlement.bank;

import static io.tallystick.program.projection.SnapshotRoundTrip.assertEqualsReplay;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnpaidNetsTest {
  @Test
  void aSnapshotKeepsAReturnedPayOut(@TempDir Path folder) {
    InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    Clearer.load(ledger);
    Movement returned = new Movement("ext:A:EUR", "set:A:EUR", 500, "EUR");
    ledger.submit(List.of(Posting.of(new Id(1, 1), Codes.BANK_BACK, returned))).join();

    UnpaidNets nets = assertEqualsReplay(ledger, folder, UnpaidNets::of);

    assertThat(nets.byAccount()).isEqualTo(Map.of("set:A:EUR", 500L));
  }
}
