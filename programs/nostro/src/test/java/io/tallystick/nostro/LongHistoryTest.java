package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A day's ledger reads and memory use do not grow with the number of earlier days. */
@Tag("ci")
final class LongHistoryTest {
  private static final int DAYS_APART = 10;

  @TempDir Path folder;

  private static final class CountingLedger extends ForwardingLedger {
    long rows;

    CountingLedger(Ledger ledger) {
      super(ledger);
    }

    @Override
    public void transfersOf(String account, long fromNs, long toNs, Consumer<Settled> each) {
      super.transfersOf(account, fromNs, toNs, each.andThen(row -> rows++));
    }

    @Override
    public void forEach(Query query, Consumer<Settled> each) {
      super.forEach(query, each.andThen(row -> rows++));
    }

    @Override
    public List<Settled> latest(Query query, int rowsMax) {
      List<Settled> found = super.latest(query, rowsMax);
      rows += found.size();
      return found;
    }

    @Override
    public List<Settled> find(Query query) {
      List<Settled> found = super.find(query);
      rows += found.size();
      return found;
    }
  }

  /** A statement of so many credits of one euro. */
  private static String statement(int day, int opening, int lines) {
    return TestBank.statement(
        Integer.toString(day),
        opening,
        opening + lines,
        IntStream.range(0, lines)
            .mapToObj(line -> "%d C1 NORTH B-%d-%d".formatted(day, day, line))
            .toArray(String[]::new));
  }

  private TestBank bankWith(int entries) throws IOException {
    Path own = Files.createDirectory(folder.resolve("bank-" + entries));
    TestBank bank = new TestBank(own);
    bank.ledger.keepSnapshotsIn(own.resolve("snapshots"));
    bank.load(statement(0, 100, entries));
    bank.assertReconciled(entries * 100L, 0);
    return bank;
  }

  private long rowsOfNextDay(int entries) throws IOException {
    TestBank bank = bankWith(entries);
    bank.passTo(1);
    CountingLedger ledger = new CountingLedger(bank.ledger);
    Path file = Files.writeString(folder.resolve("next"), statement(1, 100 + entries, 50));

    PlainMoney money = new PlainMoney(ledger, TestBank.MEMBERS, "EUR");
    new BankFileLoading(money, bank.tables, currency -> 2, bank::now).load(file);
    Reconciliation result =
        new Reconciler(new BankLedger(money, TestBank.NOSTRO, bank.tables)).latest();

    assertThat(result.isEven()).isTrue();
    assertThat(result.matched()).hasSize(50);
    return ledger.rows;
  }

  @Test
  void tenTimesTheHistoryIsNotRead() throws IOException {
    assertThat(rowsOfNextDay(3_000)).isPositive().isEqualTo(rowsOfNextDay(300));
  }

  @Test
  void aFurtherFigureOfTheFundsReadsNoTransferAgain() throws IOException {
    TestBank bank = bankAfter(8);
    CountingLedger ledger = new CountingLedger(bank.ledger);
    PlainMoney money = bank.money.on(ledger);
    assertThat(new NostroFunds(money).cash(TestBank.NOSTRO, bank.tables)).isEqualTo(1_000_00);
    long rows = ledger.rows;

    assertThat(new NostroFunds(money).cash(TestBank.NOSTRO, bank.tables)).isEqualTo(1_000_00);

    assertThat(ledger.rows).isPositive().isEqualTo(rows);
  }

  /**
   * So many days with a statement each: two pay-ins, and the debit of a pay-out. The first also has
   * a credit that stays unidentified.
   */
  private TestBank bankAfter(int days) throws IOException {
    Path own = Files.createDirectory(folder.resolve("days-" + days));
    TestBank bank = TestBank.droppingOrders(own);
    PayingBank program = new PayingBank(bank, own.resolve("bank"));
    bank.load(
        TestBank.numbered(
            1, TestBank.statement("0", 100, 1_007, "0 C900 NORTH FIRST", "0 C7 - STRAY")));
    for (int day = 1; day <= days; day++) {
      bank.passTo(day * DAYS_APART);
      bank.saveBooks();
      bank.load(
          statement(day, program.payApproved(new PayOut("NORTH", "EUR", 3_00, "out-" + day))));
    }
    return bank;
  }

  private static String statement(int number, Placed order) {
    int day = number * DAYS_APART;
    return TestBank.numbered(
        number + 1,
        TestBank.statement(
            Integer.toString(day),
            1_007,
            1_007,
            "%d C1 NORTH A-%d".formatted(day, number),
            "%d C2 SOUTH B-%d".formatted(day, number),
            "%d D3 - %s".formatted(day, order.name().instruction())));
  }

  private static List<Integer> kept(TestBank bank) {
    NostroBooks books = bank.saveBooks();
    return List.of(
        books.statements().size(),
        books.payments().size(),
        OrderBook.of(bank.money).placed(TestBank.NOSTRO, 0, Long.MAX_VALUE).size());
  }

  @Test
  void tenTimesTheHistoryKeepsTheSameAndAllOfItIsStillRecognised() throws IOException {
    TestBank bank = bankAfter(80);
    assertThat(kept(bank))
        .as("statements, payments and orders")
        .isEqualTo(kept(bankAfter(8)))
        .containsExactly(5, 16, 5);
    assertThat(OrderBook.whole(bank.money).placed(TestBank.NOSTRO, 0, Long.MAX_VALUE)).hasSize(80);
    List<Long> before = List.of(bank.has("NORTH"), bank.has("SOUTH"));
    Placed first = OrderBook.of(bank.money).called("out-1").orElseThrow();

    assertThat(bank.load(statement(1, first)).entries())
        .as("a statement that comes again")
        .isEmpty();
    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"))).isEqualTo(before);
    assertThat(
            new Reconciler(new BankLedger(bank.money, TestBank.NOSTRO, bank.tables))
                .on(TestBank.DAY.plusDays(DAYS_APART))
                .matched())
        .hasSize(3);

    bank.passTo(801);
    bank.load(
        TestBank.statement(
            "801", 1_007, 1_008, "801 RC2 - B-1", "801 C3 - " + first.name().instruction()));
    bank.approve(bank.decisions().assign(bank.item(7_00).name(), "NORTH"));

    bank.assertReconciled(before.get(0) + 3_00 + 7_00, before.get(1) - 2_00);
    assertThat(OrderBook.of(bank.money).find(first.payOut()).orElseThrow().state())
        .isEqualTo(OrderState.RETURNED);
    assertThat(kept(bank))
        .as("with the reversal, its pay-in, the return and the assigned credit")
        .containsExactly(6, 19, 6);
  }

  @Test
  void aPayInThatLeftMemoryCanBeTakenBack() throws IOException {
    TestBank bank = bankAfter(8);
    String name =
        new Reconciler(new BankLedger(bank.money, TestBank.NOSTRO, bank.tables))
            .on(TestBank.DAY.plusDays(DAYS_APART))
            .matched()
            .get(1)
            .name();
    bank.saveBooks();

    OpenItems items = OpenItems.holding(bank.money, bank.tables, name);
    bank.approve(new ItemDecisions(items, "anna").takeBack(name));

    assertThat(bank.has("SOUTH")).isEqualTo(14_00);
    assertThat(bank.items()).extracting(OpenItem::amount).containsExactly(7_00L, 2_00L);
  }

  @Test
  void aNoticeWithANewDateIsRecognisedByItsUetr() throws IOException {
    TestBank bank = new TestBank(folder);
    String notice =
        TestBank.camt054(
            TestBank.entry(
                "5.00",
                "CRDT",
                "",
                TestBank.detail(
                    "5.00", "NORTH", "<UETR>7f3b1c52-9d1e-4a6b-8c2d-0e5f6a7b8c9d</UETR>")));
    bank.load(notice);
    bank.load(TestBank.statement("0", 100, 105, "0 C5 NORTH"));
    for (int day : List.of(50, 60, 100)) {
      bank.passTo(day);
      bank.load(TestBank.statement(Integer.toString(day), 105, 105));
    }
    bank.passTo(101);
    assertThat(bank.saveBooks().payments()).isEmpty();

    bank.load(notice.replace(TestBank.DAY.toString(), TestBank.DAY.plusDays(101).toString()));

    bank.assertReconciled(5_00, 0);
  }

  @Test
  void whatIsInASnapshotIsNotBookedAgainAndCanBeReversed() throws IOException {
    TestBank bank = bankWith(300);

    bank.load(statement(0, 100, 300));
    bank.load(TestBank.statement("1", 400, 399, "1 RC1 - B-0-7"));

    bank.assertReconciled(299_00, 0);
  }
}
