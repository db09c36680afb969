package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.numbered;
import static io.tallystick.nostro.TestBank.page;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.Dispute;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.EntryRows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An acceptance books the statement in doubt once, whatever else is imported meanwhile. The debits
 * go into suspense, so a member's balance counts its credits.
 */
final class AcceptedStatementsTest {
  private static final String IN = statement("0", 100, 150, "0 C50 NORTH");
  private static final String OUT = statement("0", 150, 100, "0 D50 -");
  private static final String IN_AND_OUT = statement("0", 100, 100, "0 C50 NORTH", "0 D50 -");
  private static final String IN_AND_MORE = statement("0", 100, 157, "0 C50 NORTH", "0 C7 NORTH");
  private static final String NEXT_DAY = statement("1", 150, 150);

  private TestBank bank;

  @BeforeEach
  void open(@TempDir Path folder) {
    bank = new TestBank(folder);
  }

  private static String valued(int daysLater, String statement) {
    return statement.replace(
        ":61:" + TestBank.swift(TestBank.DAY),
        ":61:" + TestBank.swift(TestBank.DAY.plusDays(daysLater)));
  }

  private void load(List<String> files) throws IOException {
    for (String file : files) {
      bank.load(file);
    }
  }

  private List<OpenItem> doubts() {
    return bank.items().stream().filter(item -> item.kind() == ItemKind.CONFLICT).toList();
  }

  private void acceptAll() {
    assertThat(doubts()).isNotEmpty();
    doubts().forEach(item -> bank.approve(bank.decisions().accept(item.name())));
  }

  private void assertOnlyDebitsAreOpen(long north) {
    assertThat(bank.has("NORTH")).isEqualTo(north);
    assertThat(bank.kinds()).containsOnly(ItemKind.UNIDENTIFIED);
  }

  static Stream<Arguments> equalStatements() {
    return Stream.of(
        Arguments.of("value date", List.of(IN_AND_OUT), valued(-1, IN_AND_OUT)),
        Arguments.of("page", List.of(page(1, IN_AND_OUT)), page(2, IN_AND_OUT)),
        Arguments.of("number", List.of(numbered(1, IN), OUT), numbered(3, IN)),
        Arguments.of("number, in a gap", List.of(numbered(1, IN), OUT, NEXT_DAY), numbered(3, IN)),
        Arguments.of("value date, under one number", List.of(IN, OUT), valued(-1, IN)),
        Arguments.of(
            "reference",
            List.of(statement("0", 100, 150, "0 C50 NORTH B-1"), OUT),
            statement("0", 100, 150, "0 C50 NORTH B-3")));
  }

  @ParameterizedTest(name = "they differ in the {0}")
  @MethodSource("equalStatements")
  void aBookedFileDoesNotUseTheAcceptanceOfAnEqualOne(
      String difference, List<String> booked, String inDoubt) throws IOException {
    load(booked);
    bank.load(inDoubt);
    acceptAll();

    load(booked);
    assertThat(bank.has("NORTH")).isEqualTo(50_00);

    bank.load(inDoubt);
    assertOnlyDebitsAreOpen(100_00);
    load(List.of(booked.get(0), inDoubt));
    assertOnlyDebitsAreOpen(100_00);
  }

  @Test
  void theAcceptedCreditWaitsForItsOwnValueDate() throws IOException {
    List<String> files = List.of(IN_AND_OUT, valued(9, IN_AND_OUT));
    load(files);
    acceptAll();

    load(files);

    assertOnlyDebitsAreOpen(50_00);
    assertThat(bank.forward()).isEqualTo(50_00);
  }

  @Test
  void equalStatementsInDoubtHaveAnItemEach() throws IOException {
    List<String> pages = List.of(page(1, IN_AND_OUT), page(2, IN_AND_OUT), page(3, IN_AND_OUT));
    load(pages);
    assertThat(doubts()).hasSize(2);

    bank.approve(bank.decisions().accept(doubts().get(1).name()));
    load(pages);
    assertThat(doubts()).singleElement().extracting(OpenItem::what).asString().contains("page 2");

    acceptAll();
    load(pages);
    assertOnlyDebitsAreOpen(150_00);
  }

  @Test
  void anotherMembersEqualStatementDoesNotEndTheItem() throws IOException {
    load(List.of(IN_AND_OUT, valued(-1, IN_AND_OUT), IN_AND_OUT.replace("NORTH", "SOUTH")));

    acceptAll();
    bank.load(valued(-1, IN_AND_OUT));

    assertOnlyDebitsAreOpen(100_00);
    assertThat(bank.has("SOUTH")).isEqualTo(50_00);
  }

  @Test
  void twoAcceptedCopiesOfAStatementAreBookedOnce() throws IOException {
    load(List.of(numbered(1, IN), OUT));
    List<String> copies =
        List.of(numbered(3, IN), numbered(3, statement("0", 100, 150, "0 C50 NORTH B-3")));
    load(copies);
    acceptAll();

    load(copies);

    assertOnlyDebitsAreOpen(100_00);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void linesThatAWiderStatementHasBookedMeanwhileAreNotBookedAgain(boolean isEqual)
      throws IOException {
    String inDoubt = numbered(3, isEqual ? IN : IN_AND_MORE);
    load(List.of(numbered(1, IN), OUT, inDoubt));
    acceptAll();
    bank.load(statement("0", 100, 157, "0 C50 NORTH", "0 D50 -", "0 C50 NORTH", "0 C7 NORTH"));
    assertThat(bank.has("NORTH")).isEqualTo(107_00);
    bank.saveBooks();

    bank.load(inDoubt);

    assertOnlyDebitsAreOpen(107_00);
  }

  /** Releases up to 0.6 stored every dispute under the digest of its amounts. */
  @Test
  void anItemOfAnEarlierReleaseIsNotUsedByTheBookedFileEither() throws IOException {
    bank.load(page(1, IN_AND_OUT));
    long digest = bank.saveBooks().statement(1).head().digest();
    String key = "EUR1/statement/" + Long.toHexString(digest);
    Dispute stored = new Dispute(key, ItemKind.CONFLICT, TestBank.DAY, 0, "page 2", List.of());
    EntryRows rows = new EntryRows(new NostroAccount(bank.money, TestBank.NOSTRO));
    bank.ledger.submit(List.of(rows.dispute(stored, "earlier"))).join();
    acceptAll();

    bank.load(page(1, IN_AND_OUT));
    assertThat(bank.has("NORTH")).isEqualTo(50_00);
    bank.load(page(2, IN_AND_OUT));
    assertOnlyDebitsAreOpen(100_00);
  }

  @Test
  void theApproverReadsThatAStatementInDoubtAddsItsCredits() throws IOException {
    load(List.of(IN, OUT, numbered(3, IN_AND_MORE)));

    bank.decisions().accept(bank.item(ItemKind.CONFLICT).name());

    assertThat(bank.evidence())
        .contains("EUR1", "statement 3", "its credits total 57.00 EUR", "as further payments");
  }

  @Test
  void theApproverReadsThatAContradictingStatementReplacesTheOther() throws IOException {
    load(List.of(numbered(1, IN), numbered(2, statement("0", 100, 140, "0 C40 NORTH"))));

    bank.decisions().accept(bank.item(ItemKind.CONFLICT).name());

    assertThat(bank.evidence()).contains("contradicts statement 1", "It replaces");
  }
}
