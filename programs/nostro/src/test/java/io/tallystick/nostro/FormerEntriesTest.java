package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.UserData;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.ReportKind;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ledgers of release b8628f67, which identified a payment by its reference or position. */
final class FormerEntriesTest {
  private static final String WORLD = "cards-world:EUR1";
  private static final String BANK = "cards-bank:EUR1";
  private static final String SUSPENSE = "cards-suspense:EUR";

  private final KeyedIds ids = new KeyedIds("cards:bank:");
  private TestBank bank;
  private int statements;

  @BeforeEach
  void open(@TempDir Path folder) {
    bank = new TestBank(folder);
    bank.ledger.open(
        List.of(
            new AccountDraft(WORLD, "EUR", 900, Set.of()),
            new AccountDraft(BANK, "EUR", 900, Set.of("history")),
            new AccountDraft(SUSPENSE, "EUR", 900, Set.of("history"))));
  }

  /** A credit as that release stored it; without a member it went into suspense. */
  private void credit(
      ReportKind kind, String key, int day, long euros, String member, String reference) {
    String note =
        "{\"entry\":\"%s\",\"purpose\":\"%s\",\"subject\":\"%s\",\"reported\":\"%s\",\"value_date\":\"%4$s\",\"bank_reference\":\"%s\"}"
            .formatted(
                key, member.isEmpty() ? "OPEN" : "PAY_IN", member, DAY.plusDays(day), reference);
    submit(
        row("entry/" + key, Codes.BANK_ENTRY, WORLD, BANK, euros)
            .with(new UserData(Id.ZERO, 0, kind == ReportKind.STATEMENT ? 1 : 2))
            .with(note));
    submit(
        member.isEmpty()
            ? row("suspense/" + key, Codes.BANK_ENTRY, WORLD, SUSPENSE, euros).with(key)
            : bank.money.payIn(member, euros * 100, NOSTRO, "bank " + key, "").get(0));
  }

  /** The former rows come from a snapshot of the books. */
  private void load(String text) throws IOException {
    bank.saveBooks();
    bank.load(text);
  }

  private void line(String key, int day, long euros, String member) {
    credit(ReportKind.STATEMENT, key, day, euros, member, "");
  }

  private void closes(int opened, long opening, int closed, long closing) {
    statements++;
    submit(
        row("statement/EUR1/" + statements, Codes.BANK_STATEMENT, WORLD, BANK, 0)
            .with(
                "%s %d %s %d statement 0 2026"
                    .formatted(
                        DAY.plusDays(opened), opening * 100, DAY.plusDays(closed), closing * 100)));
  }

  private Posting row(String key, int code, String debit, String credit, long euros) {
    return Posting.of(ids.of(key), code, new Movement(debit, credit, euros * 100, "EUR"));
  }

  private String submit(Posting row) {
    return bank.ledger.submit(List.of(row)).join().get(0).result();
  }

  @Test
  void whatWasBookedIsNotBookedAgainAndTheNextStatementsFollow() throws IOException {
    credit(ReportKind.NOTICE, "a", 0, 50, "NORTH", "N-1");
    submit(
        row("explained/a", Codes.BANK_REFERENCE, WORLD, BANK, 0)
            .with(new UserData(Id.ZERO, DAY.toEpochDay(), 0))
            .with("a"));
    line("b", 0, 20, "SOUTH");
    closes(0, 100, 0, 170);
    credit(ReportKind.NOTICE, "c", 1, 5, "SOUTH", "N-2");
    assertThat(bank.reconcile().isEven()).isTrue();

    load(statement("0", 100, 170, "0 C50 NORTH N-1", "0 C20 SOUTH"));
    load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    load(
        statement(
            "0-1", 100, 182, "0 C50 NORTH N-1", "0 C20 SOUTH", "1 C5 SOUTH N-2", "1 C7 NORTH"));

    bank.assertReconciled(57_00, 25_00);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLostEntryBecomesAnOpenItem(boolean wasCorrected) throws IOException {
    line("a", 0, 40, "NORTH");
    closes(0, 100, 0, 140);
    closes(1, 140, 1, 165);
    if (wasCorrected) {
      bank.money.type("SOUTH", 25_00, "EUR", "missing");
    }
    assertThat(bank.kinds()).containsExactly(ItemKind.GAP);

    load(statement("1", 140, 165, "1 C25 SOUTH"));
    load(statement("1", 140, 165, "1 C25 SOUTH"));

    assertThat(bank.kinds()).containsExactly(ItemKind.CONFLICT);
    assertThat(bank.has("SOUTH")).isEqualTo(wasCorrected ? 25_00 : 0);
    bank.approve(bank.decisions().accept(bank.item(ItemKind.CONFLICT).name()));
    bank.bookDue();
    if (wasCorrected) {
      bank.approve(bank.decisions().match(bank.item(25_00).name(), List.of("missing")));
    }
    bank.assertReconciled(40_00, 25_00);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDoubledEntryBecomesAnOpenItem(boolean wasCorrected) throws IOException {
    line("a", 0, 40, "NORTH");
    closes(0, 100, 0, 140);
    line("b", 0, 40, "NORTH");
    closes(0, 100, 0, 140);
    if (wasCorrected) {
      submit(bank.money.payOut("NORTH", 40_00, "EUR", "correction").get(0));
    }
    assertThat(bank.reconcile().isEven()).isFalse();

    load(statement("0", 100, 140, "0 C40 NORTH"));

    assertThat(bank.has("NORTH")).isEqualTo(wasCorrected ? 40_00 : 80_00);
    bank.decisions().accept(bank.item(ItemKind.CONFLICT).name(), List.of("S3"));
    assertThat(bank.ledger.approveAll()).containsExactly("created");
    bank.bookDue();
    if (wasCorrected) {
      bank.approve(bank.decisions().assign(bank.item(ItemKind.DIFFERENCE).name(), "NORTH"));
    }
    bank.assertReconciled(40_00, 0);
  }

  @Test
  void aHalfBookedStatementIsCompleted() throws IOException {
    line("a", 0, 40, "NORTH");

    load(statement("0", 100, 180, "0 C40 NORTH", "0 C40 NORTH"));

    bank.assertReconciled(80_00, 0);
  }

  @Test
  void decisionsStandAndAnItemWhoseIdWasUsedUpCanBeEnded() throws IOException {
    line("a", 0, 40, "");
    line("b", 0, 7, "");
    closes(0, 100, 0, 147);
    submit(
        row("assign/a", Codes.BANK_ASSIGNED, SUSPENSE, "set:NORTH:EUR", 40)
            .with("a| assigned to NORTH by anna"));
    assertThat(submit(row("assign/b", Codes.BANK_ASSIGNED, SUSPENSE, "set:WEST:EUR", 7)))
        .isEqualTo("credit_account_not_found");

    bank.approve(bank.decisions().assign(bank.item(7_00).name(), "SOUTH"));
    bank.assertReconciled(40_00, 7_00);

    load(statement("1", 147, 147));
    bank.approve(bank.decisions().takeBack(KeyedIds.hex(ids.of("entry/a")).substring(0, 12)));
    assertThat(List.of(bank.has("NORTH"), bank.suspense())).containsExactly(0L, 40_00L);
  }

  private Nostro rename() {
    line("a", 0, 50, "NORTH");
    closes(0, 100, 0, 150);
    Nostro renamed = TestBank.nostro("MAIN", NOSTRO.account(), NOSTRO.openingBalance());
    bank.tables = TestBank.tables(List.of(renamed), "AT-NORTH");
    return renamed;
  }

  @Test
  void aStatementBookedUnderAFormerNameIsRefusedUntilTheNameIsBack() throws IOException {
    rename();
    String longer = statement("0-1", 100, 157, "0 C50 NORTH", "1 C7 SOUTH");
    for (String file : List.of(statement("0", 100, 150, "0 C50 NORTH"), longer)) {
      assertThatThrownBy(() -> bank.load(file)).hasMessageContaining("Rename MAIN to EUR1");
    }

    bank.tables = TestBank.tables(List.of(NOSTRO), "AT-NORTH");
    load(longer);

    bank.assertReconciled(50_00, 7_00);
  }

  @ParameterizedTest
  @ValueSource(strings = {"notice", "line", "notice line"})
  void aNoticeBookedUnderAFormerNameIsNotBookedAgain(String files) throws IOException {
    credit(ReportKind.NOTICE, "a", 0, 50, "NORTH", "N-1");
    Nostro renamed = TestBank.nostro("MAIN", NOSTRO.account(), NOSTRO.openingBalance());
    bank.tables = TestBank.tables(List.of(renamed), "AT-NORTH");

    if (files.contains("notice")) {
      bank.load(notice("910", "N-1", "50,", ":52A:NORTATWW"));
    }
    load(notice("910", "N-2", "7,", ":52A:SOUTATWW"));
    if (files.contains("line")) {
      bank.load(statement("0", 100, 157, "0 C50 NORTH N-1", "0 C7 SOUTH N-2"));
    }

    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"))).containsExactly(50_00L, 7_00L);
    OpenItems items = new OpenItems(bank.money, bank.tables, renamed);
    OpenItem item = items.list().get(0);
    assertThat(item.what()).contains("former name EUR1");
    new ItemDecisions(items, "anna").dismiss(item.name(), /* isCorrected= */ true);
    assertThat(bank.ledger.approveAll()).containsExactly("created");
    assertThat(items.list()).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(50_00);
  }

  @Test
  void aRenamedAccountGoesOnAndItsGapCancelsItsDifference() throws IOException {
    Nostro renamed = rename();
    load(statement("0-1", 150, 157, "1 C7 SOUTH"));
    OpenItems items = new OpenItems(bank.money, bank.tables, renamed);
    assertThat(items.list()).extracting(OpenItem::amount).containsExactly(50_00L, -50_00L);

    for (OpenItem item : items.list()) {
      new ItemDecisions(items, "anna").assign(item.name(), "NETWORK");
      assertThat(bank.ledger.approveAll()).containsExactly("created");
    }

    assertThat(items.list()).isEmpty();
    assertThat(List.of(bank.has("NORTH"), bank.ledger.net("cards-network:MAIN")))
        .containsExactly(50_00L, 0L);
  }
}
