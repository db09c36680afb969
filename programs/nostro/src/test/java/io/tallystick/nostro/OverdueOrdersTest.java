package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderDecisions;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Reconciliation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Days count from a Monday. */
class OverdueOrdersTest {
  private static final PayOut PAY_OUT = new PayOut("NORTH", "EUR", 40_00, "out-1");

  @TempDir Path folder;
  private TestBank bank;
  private PayingBank program;

  @BeforeEach
  void payIn() throws IOException {
    bank = new TestBank(folder);
    bank.load(statement("0", 100, 150, "0 C50 NORTH B-1"));
    program = new PayingBank(bank, folder.resolve("bank"));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # booked on, states the date, statements until, an item
          1,  ,   1,  false
          1,  ,   2,  true
          1,  3,  3,  false
          1,  3,  4,  true
          # A Saturday's order is for Monday.
          5,  ,   7,  false
          5,  ,   8,  true
          """)
  void anOrderIsAnItemOnceAStatementAfterItsDateLacksIt(
      int booked, Integer stated, int reported, boolean isItem) throws IOException {
    bank.passTo(booked);
    program.settlementDate = Optional.ofNullable(stated).map(TestBank.DAY::plusDays);
    program.payApproved(PAY_OUT);

    bank.load(statement("0-" + reported, 150, 150));

    assertThat(bank.kinds()).filteredOn(ItemKind.ORDER::equals).hasSize(isItem ? 1 : 0);
  }

  private OpenItem overdue() throws IOException {
    String name = program.payApproved(PAY_OUT).name().instruction();
    bank.load(statement("1", 150, 150));
    OpenItem item = bank.item(ItemKind.ORDER);
    assertThat(item.name()).isEqualTo(name);
    assertThat(item.what()).contains("NORTH/EUR/out-1");
    assertThat(bank.reconcile().onlyLedger()).map(Reconciliation.Line::name).containsExactly(name);
    assertThat(bank.reconcile().unexplained()).isZero();
    assertThat(new BankLedger(bank.money, TestBank.NOSTRO, bank.tables).backlog().openItems())
        .isOne();
    return item;
  }

  @Test
  void aLateDebitEndsTheItem() throws IOException {
    String name = overdue().name();

    bank.load(statement("2", 150, 110, "2 D40 - B-2").replace("NONREF", name));

    bank.assertReconciled(10_00, 0);
  }

  @Test
  void twoPeopleEndTheItemWithARefund() throws IOException {
    overdue();

    bank.approve(new OrderDecisions(bank.money).reject(program.find(PAY_OUT), "anna"));

    bank.assertReconciled(50_00, 0);
  }

  @Test
  void theApproverOfARefundIsWarnedOfASimilarDebit() throws IOException {
    String name = overdue().name();
    bank.load(statement("2", 150, 109, "2 D41 - B-2").replace("NONREF", name));

    new OrderDecisions(bank.money).reject(program.find(PAY_OUT), "anna");

    assertThat(bank.evidence()).contains("pays the member twice");
  }

  @Test
  void anUnidentifiedDebitOfItsAmountIsTheOnlyItem() throws IOException {
    overdue();

    bank.load(statement("2", 150, 110, "2 D40 - B-2"));

    assertThat(bank.kinds()).containsExactly(ItemKind.UNIDENTIFIED);
  }
}
