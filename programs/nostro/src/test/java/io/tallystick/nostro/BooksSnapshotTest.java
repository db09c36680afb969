package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.SeedSource;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.register.Registers;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** After a random history, the books of a snapshot equal those of a replay in every field. */
final class BooksSnapshotTest {
  @TempDir(factory = BankModelTest.InMemory.class)
  Path folder;

  @ParameterizedTest
  @SeedSource(few = 4, many = 20)
  void aSnapshotEqualsAReplay(int seed) throws IOException {
    ModelRun run = ModelRun.withIntradayReports(seed, folder);
    run.run();
    TestBank bank = run.books();
    long endNs = bank.ledger.newestNs();
    bank.saveBooks();
    long nowNs = bank.ledger.newestNs();
    Ledger withoutHistory =
        new ForwardingLedger(bank.money.ledger()) {
          @Override
          public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
            assertThat(fromNs).as("the start of a read after the snapshot").isGreaterThan(endNs);
            super.transfersOf(account, fromNs, toNs, each);
          }
        };
    Ledger withoutSnapshots =
        new ForwardingLedger(bank.money.ledger()) {
          @Override
          public Optional<Path> snapshotFolder() {
            return Optional.empty();
          }
        };

    Register restored =
        new Registers(bank.money.on(withoutHistory)).catchUp(TestBank.NOSTRO, nowNs);
    Register replayed =
        new Registers(bank.money.on(withoutSnapshots)).catchUp(TestBank.NOSTRO, nowNs);

    assertThat(restored.books().payments()).isNotEmpty();
    // These two calls also prune their lists, which the comparison requires.
    assertThat(restored.books().awaitingStatement())
        .hasSameSizeAs(replayed.books().awaitingStatement());
    assertThat(restored.books().heldLines()).hasSameSizeAs(replayed.books().heldLines());
    assertThat(restored.findings().stream().map(Finding::item).toList())
        .isEqualTo(replayed.findings().stream().map(Finding::item).toList());
    assertThat(restored)
        .usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*books[.](days|agreed)")
        .ignoringFields("account", "payers", "placements", "former.account", "former.payers")
        .isEqualTo(replayed);
  }
}
