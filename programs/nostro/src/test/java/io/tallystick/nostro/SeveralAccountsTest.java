package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.table.Nostro;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two accounts of one currency and use hold members' money together. */
final class SeveralAccountsTest {
  private static final Nostro SECOND = TestBank.nostro("EUR2", "456", 10_00);

  private TestBank bank;
  private OpenItems second;

  @BeforeEach
  void open(@TempDir Path folder) {
    bank = new TestBank(folder);
    bank.tables = TestBank.tables(List.of(NOSTRO, SECOND), "AT-NORTH");
    second = new OpenItems(bank.money, bank.tables, SECOND);
  }

  private void loadSecond(String statement) throws IOException {
    bank.load(statement.replace(":25:123", ":25:456"));
  }

  private void assertReconciled(long north, long south, long secondClosing) {
    bank.assertReconciled(north, south);
    assertThat(second.list()).isEmpty();
    Reconciliation result = new Reconciler(second.bank()).latest();
    assertThat(result.isEven()).as(result.toString()).isTrue();
    assertThat(result.ours()).isEqualTo(secondClosing);
  }

  @Test
  void eachAccountReconcilesWithItsOwnShare() throws IOException {
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    loadSecond(statement("0", 10, 40, "0 C30 SOUTH"));

    assertReconciled(50_00, 30_00, 40_00);
  }

  @Test
  void aTrueDifferenceIsShownOnceByTheFirstAccountWithAStatement() throws IOException {
    bank.ledger.submit(bank.money.payIn("NORTH", 9_00, SECOND, "stray", "")).join();
    loadSecond(statement("0", 10, 40, "0 C30 SOUTH"));
    assertThat(second.list()).extracting(OpenItem::amount).containsExactly(-9_00L);

    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    assertThat(second.list()).isEmpty();
    bank.approve(bank.decisions().assign(bank.item(-9_00).name(), "NORTH"));

    assertReconciled(50_00, 30_00, 40_00);
  }

  @Test
  void aTypedPayInIsMatchedOnceInEitherAccount() throws IOException {
    bank.money.type("NORTH", 30_00, "EUR", "in-1");
    bank.load(statement("0", 100, 130, "0 C30 -"));
    loadSecond(statement("0", 10, 40, "0 C30 NORTH"));
    assertThat(bank.reconcile().onlyLedger()).hasSize(1);
    assertThat(new Reconciler(second.bank()).latest().onlyLedger()).isEmpty();

    new ItemDecisions(second, "anna").match(second.list().get(0).name(), List.of("in-1"));
    bank.decisions().match(bank.item(30_00).name(), List.of("in-1"));
    assertThat(bank.ledger.approveAll()).containsOnlyOnce("created");
    bank.approve(bank.decisions().assign(bank.item(30_00).name(), "SOUTH"));

    assertReconciled(30_00, 30_00, 40_00);
  }
}
