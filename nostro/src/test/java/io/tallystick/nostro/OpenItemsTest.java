package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.ledger.BankLedger;
import io.tallystick.nostro.ledger.BankTables;
import io.tallystick.nostro.ledger.EntryBook;
import io.tallystick.nostro.ledger.EntryBook.Booked;
import io.tallystick.nostro.ledger.EntryBook.Report;
import io.tallystick.nostro.ledger.EntryNote.Purpose;
import io.tallystick.nostro.ledger.OpenItems;
import io.tallystick.nostro.ledger.OpenItems.Item;
import io.tallystick.nostro.ledger.StatementBook;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.message.Side;
import io.tallystick.nostro.message.StatementBalances.Balance;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.reconcile.Reconciliation.Line;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.PlainLedger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Money that no rule assigns to a member, and pay-ins that the bank reverses. */
final class OpenItemsTest {
  private static final LocalDate DAY =
      LocalDate.ofInstant(Instant.ofEpochSecond(0, PlainLedger.BEGIN_NS), ZoneOffset.UTC);
  private static final Nostro NOSTRO =
      new Nostro(
          "EUR1", "EUR", Use.SETTLEMENT, "DEUTDEFF", "1", "TALYDEFF", "", ZoneOffset.UTC, DAY, 0);
  private static final Counterparty NORTH = new Counterparty("", "NORTATWW", "Bank of the North");
  private static final Counterparty STRANGER = new Counterparty("", "", "A stranger");

  private final PlainLedger ledger = new PlainLedger();
  private final PlainMoney money = new PlainMoney(ledger, List.of("NORTH", "SOUTH"), "EUR");
  private final EntryBook book =
      new EntryBook(
          ledger,
          money,
          new BankTables(
              List.of(NOSTRO),
              List.of(new Instruction("NORTH", "EUR", "NORTATWW", "", "AT1")),
              List.of("NORTH", "SOUTH")),
          NOSTRO);
  private final OpenItems items = new OpenItems(ledger, money);
  private int entries;

  private Purpose book(
      Side side, long amount, boolean isReversal, String reference, Counterparty party) {
    entries++;
    BankEntry entry =
        new BankEntry(
            side,
            amount,
            true,
            isReversal,
            Optional.of(DAY),
            Optional.of(DAY),
            reference,
            "",
            List.of(),
            party,
            "",
            List.of());
    List<Booked> booked =
        book.book(entry, new Report(ReportKind.STATEMENT, "statement " + entries, DAY));
    return booked.get(0).note().purpose();
  }

  private long has(String member) {
    return ledger.net(PlainMoney.settlement(member, "EUR"));
  }

  @Test
  void creditOfNobodyIsAssignedByTwoPeople() {
    assertThat(book(Side.CREDIT, 77_00, false, "", STRANGER)).isEqualTo(Purpose.OPEN);
    assertThat(ledger.net("plain-suspense:EUR")).isEqualTo(77_00);
    Item item = items.list(NOSTRO).get(0);

    assertThat(items.assign(NOSTRO, item, "SOUTH", "anna")).isEqualTo(PaymentOutcome.WAITING);
    assertThat(has("SOUTH")).isZero();
    ledger.approveAll();

    assertThat(has("SOUTH")).isEqualTo(77_00);
    assertThat(ledger.net("plain-suspense:EUR")).isZero();
    assertThat(items.list(NOSTRO)).isEmpty();
  }

  @Test
  void creditLikeATypedPayInWaitsToBeMatched() {
    money.type("NORTH", 50_00, "EUR", "in-1");

    assertThat(book(Side.CREDIT, 50_00, false, "B1", NORTH)).isEqualTo(Purpose.PERHAPS_TYPED);
    assertThat(has("NORTH")).isEqualTo(50_00);
    items.match(
        NOSTRO,
        items.list(NOSTRO).get(0),
        money.typedPayIns(NOSTRO, 0, Long.MAX_VALUE).get(0),
        "anna");
    ledger.approveAll();

    assertThat(has("NORTH")).isEqualTo(50_00);
    assertThat(items.list(NOSTRO)).isEmpty();
    // The manually entered pay-in is explained, so the next credit of the same amount is a
    // different payment.
    assertThat(book(Side.CREDIT, 50_00, false, "B2", NORTH)).isEqualTo(Purpose.PAY_IN);
    assertThat(has("NORTH")).isEqualTo(100_00);
  }

  @Test
  void reversalTakesAPayInBackAndLaterPayInsFillTheDebtFirst() {
    book(Side.CREDIT, 100_00, false, "B1", NORTH);
    ledger.submit(money.payOut("NORTH", 70_00, "EUR", "out-1")).join();

    assertThat(book(Side.DEBIT, 100_00, true, "B1", NORTH)).isEqualTo(Purpose.PAY_IN_TAKEN_BACK);
    assertThat(has("NORTH")).isZero();
    assertThat(ledger.net("plain-owes:NORTH:EUR")).isEqualTo(-70_00);

    book(Side.CREDIT, 50_00, false, "B3", NORTH);
    assertThat(has("NORTH")).isZero();
    assertThat(ledger.net("plain-owes:NORTH:EUR")).isEqualTo(-20_00);

    book(Side.CREDIT, 60_00, false, "B4", NORTH);
    assertThat(has("NORTH")).isEqualTo(40_00);
    assertThat(ledger.net("plain-owes:NORTH:EUR")).isZero();
  }

  @Test
  void itemsThatStayOpenForMonthsAreStillExplained() {
    StatementBook statements = new StatementBook(ledger, money.program(), NOSTRO);
    book(Side.CREDIT, 77_00, false, "", STRANGER);
    statements.record("1", new Balance(0, "EUR", DAY), new Balance(77_00, "EUR", DAY));
    ledger.pass(Duration.ofDays(100));
    LocalDate later = DAY.plusDays(100);
    statements.record("2", new Balance(77_00, "EUR", later), new Balance(77_00, "EUR", later));

    Reconciliation result =
        new Reconciler(new BankLedger(ledger, money, NOSTRO, List.of("NORTH", "SOUTH"))).latest();
    assertThat(result.day()).isEqualTo(later);
    assertThat(result.onlyBank()).singleElement().extracting(Line::amount).isEqualTo(77_00L);
    assertThat(result.unexplained()).isZero();
  }

  @Test
  void chargesAreOpenItems() {
    assertThat(book(Side.DEBIT, 1_50, false, "", Counterparty.UNKNOWN)).isEqualTo(Purpose.OPEN);
    assertThat(ledger.net("plain-suspense:EUR")).isEqualTo(-1_50);
  }
}
