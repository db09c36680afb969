package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The ledger as one desk uses it. After each body that settles trades or pays out money, all risk
 * tests must hold for every affected bank. Other processes can act just before a body.
 */
final class AuditedLedger extends ForwardingLedger {
  private final InMemoryLedger ledger;
  private final DeskRules rules;
  private final InstantSource clock;
  private final Runnable others;

  AuditedLedger(InMemoryLedger ledger, DeskRules rules, InstantSource clock, Runnable others) {
    super(ledger);
    this.ledger = ledger;
    this.rules = rules;
    this.clock = clock;
    this.others = others;
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    others.run();
    int size = ledger.size();
    try {
      return ledger.submit(rows);
    } finally {
      if (ledger.size() > size) {
        rows.stream()
            .filter(row -> row.code() == Code.LEG || row.code() == Code.PAY_OUT)
            .filter(row -> row.movement().amount() > 0)
            .map(row -> row.movement().debit().split(":"))
            .filter(account -> account[0].equals("fx"))
            .map(account -> account[1])
            .distinct()
            .forEach(this::audit);
      }
    }
  }

  private void audit(String bank) {
    var valuations = rules.tables().rates().at(clock.instant(), rules.scales()::of);
    assertThat(
            Positions.read(ledger, rules.tables(), valuations, Ledger.NOW, Balances::available)
                .of(bank)
                .report()
                .failure())
        .as("tests that bank %s fails after the body", bank)
        .isEmpty();
  }
}
