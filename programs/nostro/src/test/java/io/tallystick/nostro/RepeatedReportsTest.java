package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.camt053;
import static io.tallystick.nostro.TestBank.camt054;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.mt940;
import static io.tallystick.nostro.TestBank.mt940On;
import static io.tallystick.nostro.TestBank.notice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.reconcile.Reconciliation.Line;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One payment in several files, in any order. It counts once, and each day is explained. */
final class RepeatedReportsTest {
  private static final Path SAMPLES = Path.of("../../../shared/data/banks/swift-samples");

  @TempDir Path folder;

  static <T> List<List<T>> orders(List<T> all) {
    if (all.isEmpty()) {
      return List.of(List.of());
    }
    List<List<T>> orders = new ArrayList<>();
    for (T first : all) {
      List<T> others = new ArrayList<>(all);
      others.remove(first);
      for (List<T> rest : orders(others)) {
        orders.add(Stream.concat(Stream.of(first), rest.stream()).toList());
      }
    }
    return orders;
  }

  static List<List<String>> noticeAndBothStatements() {
    String notices =
        notice("910", "B-1", "50,", ":52A:/AT-NORTH", "NORTATWW") + notice("900", "B-2", "1,5");
    String mt =
        mt940("1/1", "100,", "148,5", ":61:DAYC50,NTRFNONREF//B-1", ":61:DAYD1,5NCHGNONREF//B-2");
    String camt =
        camt053(
            "100",
            "148.5",
            entry("50", "CRDT", "<AcctSvcrRef>B-1</AcctSvcrRef>", detail("50", "NORTH", "")),
            entry("1.5", "DBIT", "<AcctSvcrRef>B-2</AcctSvcrRef>"));
    return orders(List.of(notices, mt, camt));
  }

  @ParameterizedTest
  @MethodSource("noticeAndBothStatements")
  void noticesAndBothFormsOfAStatementCountOnce(List<String> files) throws IOException {
    TestBank bank = new TestBank(folder);
    for (String file : files) {
      bank.load(file);
    }
    // An MT940 without field 86 names no payer: then the credit waits in suspense.
    assertThat(bank.has("NORTH") + bank.suspense()).isEqualTo(48_50);
    assertExplained(bank);
  }

  private static void assertExplained(TestBank bank) {
    Reconciliation result = bank.reconcile();
    assertThat(result.unexplained()).as(result.toString()).isZero();
    assertThat(result.onlyLedger()).isEmpty();
  }

  static Stream<List<String>> batches() {
    List<List<String>> orders = new ArrayList<>();
    String details = detail("30", "NORTH", "") + detail("20", "SOUTH", "");
    for (String reference : List.of("", "<AcctSvcrRef>B-1</AcctSvcrRef>")) {
      String whole = entry("50", "CRDT", reference);
      String parts = entry("50", "CRDT", reference, details);
      String mt = mt940("1", "100,", "150,", ":61:DAYC50,NTRFNONREF" + mtReference(reference));
      orders.addAll(orders(List.of(camt054(parts), camt053("100", "150", whole))));
      orders.addAll(orders(List.of(camt054(parts), camt053("100", "150", parts))));
      orders.addAll(orders(List.of(camt054(parts), mt)));
      orders.addAll(orders(List.of(camt053("100", "150", parts), mt)));
      orders.addAll(orders(List.of(camt054(parts), camt053("100", "150", parts), mt)));
    }
    return orders.stream();
  }

  private static String mtReference(String reference) {
    return reference.isEmpty() ? "" : "//B-1";
  }

  @ParameterizedTest
  @MethodSource("batches")
  void aBatchCountsAsOneEntryOrAsItsPayments(List<String> files) throws IOException {
    TestBank bank = new TestBank(folder);
    for (String file : files) {
      bank.load(file);
      bank.load(file);
    }
    boolean isWhole = !files.get(0).contains("TxDtls");
    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"), bank.suspense()))
        .isEqualTo(isWhole ? List.of(0L, 0L, 50_00L) : List.of(30_00L, 20_00L, 0L));
    assertExplained(bank);
  }

  @Test
  void aReversedBatchTakesEachPayInBack() throws IOException {
    TestBank bank = new TestBank(folder);
    String details = detail("30", "NORTH", "") + detail("20", "SOUTH", "");
    bank.load(
        camt053(
            "100",
            "100",
            entry("50", "CRDT", "", details),
            entry("50", "DBIT", "<RvslInd>true</RvslInd>", details)));

    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"), bank.suspense())).containsOnly(0L);
    assertExplained(bank);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pagesMayComeAsFilesOfTheirOwn(boolean isBackwards) throws IOException {
    TestBank bank = new TestBank(folder);
    String first = mt940("7/1", "100,", "105,", ":61:DAYC5,NTRFNONREF", ":86:NORTH/1");
    String second = mt940("7/2", "105,", "112,", ":61:DAYC7,NTRFNONREF", ":86:NORTH/2");
    bank.load(isBackwards ? second : first);
    bank.load(isBackwards ? first : second);

    assertThat(bank.has("NORTH")).isEqualTo(12_00);
    assertThat(bank.reconcile().isEven()).as(bank.reconcile().toString()).isTrue();
  }

  @Test
  void theFirstDayCountsFromItsOpeningBalance() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(mt940On(DAY.minusDays(1), "6", "95,", "100,", ":61:DAYC5,NTRFNONREF", ":86:NORTH/0"));
    assertThat(bank.has("NORTH")).isZero();

    // Booked on the first day with the value date of the day before.
    String before = TestBank.swift(DAY.minusDays(1));
    String monthAndDay = TestBank.swift(DAY).substring(2);
    bank.load(
        mt940(
            "7",
            "100,",
            "107,",
            ":61:" + before + monthAndDay + "C4,NTRFNONREF",
            ":86:NORTH/1",
            ":61:" + before + "C3,NTRFNONREF",
            ":86:NORTH/2"));
    assertThat(bank.has("NORTH")).isEqualTo(7_00);
    assertThat(bank.reconcile().isEven()).as(bank.reconcile().toString()).isTrue();
  }

  @Test
  void amountsSayTheCurrencyWhereTheAccountDoesNot() throws IOException {
    TestBank bank = new TestBank(folder);
    Nostro dollars =
        new Nostro(
            "USD1",
            "USD",
            NOSTRO.use(),
            NOSTRO.bic(),
            NOSTRO.account(),
            NOSTRO.ownBic(),
            "",
            NOSTRO.zone(),
            DAY,
            0);
    bank.tables = TestBank.tables(List.of(dollars, NOSTRO), "AT-NORTH");
    String credit = entry("50", "CRDT", "", detail("50", "NORTH", ""));
    bank.load(camt054(credit).replace("<Ccy>EUR</Ccy>", ""));
    bank.load(camt053("100", "150", credit).replace("<Ccy>EUR</Ccy>", ""));

    assertThat(bank.has("NORTH")).isEqualTo(50_00);
    assertExplained(bank);
  }

  @Test
  void aGapBetweenStatementsIsAnOpenItem() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(mt940("1", "100,", "105,", ":61:DAYC5,NTRFNONREF", ":86:NORTH/1"));
    bank.load(mt940On(DAY.plusDays(2), "3", "111,", "118,", ":61:DAYC7,NTRFNONREF", ":86:NORTH/3"));

    assertThat(bank.has("NORTH")).isEqualTo(12_00);
    Reconciliation result = bank.reconcile();
    assertThat(result.unexplained()).isZero();
    assertThat(result.onlyBank()).singleElement().extracting(Line::amount).isEqualTo(6_00L);
  }

  /** The notice has no bank reference, the statement has one; both have the same UETR. */
  @Test
  void theCreditOfAPublishedConversationCountsOnce() throws IOException {
    assumeTrue(Files.isDirectory(SAMPLES), "skipped: the data of ../shared/data/banks is not here");
    for (List<String> kinds : orders(List.of("camt.054", "camt.053"))) {
      TestBank bank = new TestBank(folder);
      bank.tables =
          new BankTables(
              List.of(
                  new Nostro(
                      "CAD1",
                      "CAD",
                      NOSTRO.use(),
                      "ROYCCAT2",
                      "9875687",
                      "NWBKGB2L",
                      "",
                      NOSTRO.zone(),
                      java.time.LocalDate.parse("2021-04-27"),
                      -96544_00)),
              List.<Instruction>of(),
              List.of());
      for (String kind : kinds) {
        bank.load(SAMPLES.resolve("c.56.4.1-" + kind + "-DtoE.xml"));
      }
      assertThat(bank.ledger.net("cards-suspense:CAD")).isEqualTo(2_565_972_00L);
    }
  }
}
