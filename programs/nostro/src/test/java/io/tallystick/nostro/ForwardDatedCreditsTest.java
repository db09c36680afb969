package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.camt053;
import static io.tallystick.nostro.TestBank.camt054;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.mt940;
import static io.tallystick.nostro.TestBank.swift;
import static io.tallystick.nostro.TestBank.withoutBookingDates;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.RowResult;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.event.entry.EntryNote.Purpose;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.match.Hashes;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A credit counts from its value date. Days are counted from the day on which it is booked. */
final class ForwardDatedCreditsTest {
  private static final String NORTH = "NORTH/funding//B1";
  private static final String STRANGER = "NONREF//B1";

  private TestBank bank;
  private PayingBank program;

  @BeforeEach
  void open(@TempDir Path folder) {
    bank = new TestBank(folder);
    program = new PayingBank(bank, folder.resolve("bank"));
  }

  private static String line(int valueDay, String markAndEuros, String references) {
    return ":61:%s%s%s,NTRF%s"
        .formatted(
            swift(DAY.plusDays(valueDay)), swift(DAY).substring(2), markAndEuros, references);
  }

  /** The day's statement with a credit of 50. */
  private static String statement(int valueDay, String references) {
    return mt940("1", "100,", "150,", line(valueDay, "C50", references));
  }

  private static String notice(int valueDay) {
    return TestBank.notice("910", "B1", "50,", ":52A:NORTATWW")
        .replace(swift(DAY), swift(DAY.plusDays(valueDay)));
  }

  /** NORTH's money on each day from the first, with a server running. */
  private List<Long> eurosByDay(int days) throws IOException {
    List<Long> euros = new ArrayList<>();
    for (int day = 0; day < days; day++) {
      bank.passTo(day);
      program.serve();
      euros.add(bank.has("NORTH") / 100);
    }
    return euros;
  }

  static Stream<String> formats() {
    String valued = "<ValDt><Dt>";
    String single =
        entry("50", "CRDT", "", detail("50", "NORTH", ""))
            .replace(valued + DAY, valued + DAY.plusDays(2));
    String batch =
        entry("50", "CRDT", "", detail("20", "NORTH", ""), detail("30", "NORTH", ""))
            .replace(valued + DAY, valued + DAY.plusDays(2));
    return Stream.of(
        statement(2, NORTH),
        statement(2, NORTH).replace("I940", "I950"),
        notice(2),
        camt053("100", "150", single),
        camt053("100", "150", batch),
        camt054(single));
  }

  @ParameterizedTest(name = "format {index}")
  @MethodSource("formats")
  void aCreditCountsOnceFromItsValueDate(String file) throws IOException {
    assertThat(bank.load(file).entries()).containsKey(Purpose.FORWARD_DATED);
    assertThat(bank.load(file).entries()).isEmpty();

    assertThat(eurosByDay(4)).containsExactly(0L, 0L, 50L, 50L);

    assertThat(bank.load(file).entries()).isEmpty();
    assertThat(List.of(bank.has("NORTH"), bank.forward())).containsExactly(50_00L, 0L);
  }

  @Test
  void aLineDoesNotReleaseAnEqualCreditWithALaterValueDate() throws IOException {
    String valued = "<ValDt><Dt>";
    String booked = "<BookgDt><Dt>" + DAY + "</Dt></BookgDt>";
    String today = entry("50", "CRDT", booked, detail("50", "NORTH", ""));
    bank.load(camt054(today.replace(valued + DAY, valued + DAY.plusDays(2)), today));

    bank.load(camt053("100", "150", today));

    assertThat(eurosByDay(1)).containsExactly(50L);
    assertThat(bank.forward()).isEqualTo(50_00);
  }

  @Test
  void aNoticeThatArrivesAfterItsLineReleasesNoSecondCredit() throws IOException {
    String valued = "<ValDt><Dt>";
    String booked = "<BookgDt><Dt>" + DAY + "</Dt></BookgDt>";
    String today = entry("50", "CRDT", booked, detail("50", "NORTH", ""));
    String later = today.replace(valued + DAY, valued + DAY.plusDays(2));
    bank.load(camt054(later.replace(booked, booked + "<AcctSvcrRef>B2</AcctSvcrRef>")));
    bank.load(camt053("100", "150", today));

    bank.load(camt054(today.replace(booked, booked + "<AcctSvcrRef>B1</AcctSvcrRef>")));
    assertThat(bank.has("NORTH")).isEqualTo(50_00);

    bank.load(camt053("150", "200", later));
    assertThat(eurosByDay(3)).containsExactly(50L, 50L, 100L);
    bank.assertReconciled(100_00, 0);
  }

  @Test
  void aLateNoticeIsNotBookedAfterItsLineHasConfirmedAHeldRepeat() throws IOException {
    String payer = "NORTH/funding";
    bank.load(camt054(entry("50", "CRDT", "", detail("50", "NORTH", ""))));
    bank.load(notice(0));
    bank.load(mt940("1", "100,", "200,", line(0, "C50", payer), line(2, "C50", payer)));

    bank.load(notice(2).replace("B1", "B2"));

    assertThat(eurosByDay(3)).containsExactly(50L, 50L, 100L);
  }

  @Test
  void aLineWithALaterValueDateLeavesTodaysNoticeToItsOwnLine() throws IOException {
    String valued = "<ValDt><Dt>";
    String booked = "<BookgDt><Dt>" + DAY + "</Dt></BookgDt>";
    String today = entry("50", "CRDT", booked, detail("50", "NORTH", ""));
    String later = today.replace(valued + DAY, valued + DAY.plusDays(2));
    bank.load(camt054(today));

    LoadedFile loaded = bank.load(camt053("100", "200", later, today));

    assertThat(loaded.entries())
        .containsKey(Purpose.FORWARD_DATED)
        .doesNotContainKey(Purpose.PAY_IN);
    assertThat(eurosByDay(3)).containsExactly(50L, 50L, 100L);
  }

  @Test
  void theReconciliationShowsItAndAgrees() throws IOException {
    bank.load(statement(2, NORTH));

    bank.assertReconciled(0, 0);
    assertThat(bank.reconcile().ours()).isEqualTo(150_00);
    assertThat(bank.reconcile().forward())
        .extracting(Reconciliation.Line::what)
        .containsExactly("pay-in of NORTH, value date " + DAY.plusDays(2));

    eurosByDay(3);
    bank.assertReconciled(50_00, 0);
    assertThat(bank.reconcile().forward()).isEmpty();
  }

  @Test
  void aPageThatItsValueDateDatesTooLateLeavesNoGap() throws IOException {
    bank.passTo(3);
    List<Integer> valueDays = List.of(0, 2, 0, 3);
    for (int page = 0; page < valueDays.size(); page++) {
      bank.load(
          ":20:S\n:25:123\n:28C:7/%d\n:60%s:C%sEUR%d,\n:61:%sC10,NTRFNORTH/%1$d\n:62%s:C%sEUR%d,\n-\n"
              .formatted(
                  page + 1,
                  page == 0 ? "F" : "M",
                  swift(DAY.plusDays(page == 0 ? 0 : 3)),
                  100 + 10 * page,
                  swift(DAY.plusDays(valueDays.get(page))),
                  page == 3 ? "F" : "M",
                  swift(DAY.plusDays(3)),
                  110 + 10 * page));
    }

    bank.assertReconciled(40_00, 0);
  }

  @Test
  void eachCreditWaitsForItsOwnDate() throws IOException {
    bank.load(
        mt940(
            "1",
            "100,",
            "107,",
            line(3, "C1", "NORTH/a"),
            line(1, "C2", "NORTH/b"),
            line(2, "C4", "NORTH/c")));

    assertThat(eurosByDay(4)).containsExactly(0L, 2L, 6L, 7L);
  }

  @ParameterizedTest
  @CsvSource({"Asia/Tokyo, -9", "America/New_York, 5"})
  void theDateBeginsInTheZoneOfTheAccount(ZoneId zone, int hoursAfterUtc) throws IOException {
    Nostro abroad =
        new Nostro(
            "EUR1",
            "EUR",
            NOSTRO.use(),
            NOSTRO.bic(),
            "123",
            NOSTRO.ownBic(),
            "",
            zone,
            DAY,
            100_00);
    bank.tables = TestBank.tables(List.of(abroad), "AT-NORTH");
    bank.load(statement(2, NORTH));
    Instant begin =
        DAY.plusDays(2).atStartOfDay(ZoneOffset.UTC).plusHours(hoursAfterUtc).toInstant();

    assertThat(new ForwardCredits(() -> begin.minusSeconds(1)).bookDue(bank.money, bank.tables))
        .isEmpty();
    assertThat(new ForwardCredits(() -> begin).bookDue(bank.money, bank.tables)).hasSize(1);
  }

  @Test
  void ofTwoProgramsOnlyOneBooksIt() throws IOException {
    bank.load(statement(1, NORTH));
    bank.passTo(1);
    Ledger overtaken =
        new ForwardingLedger(bank.ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            assertThat(bank.bookDue()).hasSize(1);
            return super.submit(rows);
          }
        };

    assertThat(new ForwardCredits(bank::now).bookDue(bank.money.on(overtaken), bank.tables))
        .isEmpty();

    bank.assertReconciled(50_00, 0);
  }

  @ParameterizedTest(name = "value day of the reversal {0}, reported first: {1}")
  @CsvSource({"0, false", "2, false", "0, true", "2, true"})
  void anEarlierReversalCancelsIt(int valueDay, boolean isFirst) throws IOException {
    String reversal = mt940("2", "150,", "100,", line(valueDay, "RC50", NORTH));
    bank.load(isFirst ? reversal : notice(2));
    bank.load(isFirst ? notice(2) : reversal);
    bank.load(statement(2, NORTH));

    assertThat(eurosByDay(3)).containsOnly(0L);
    bank.assertReconciled(0, 0);
    assertThat(bank.forward()).isZero();
  }

  @ParameterizedTest(name = "notice {0}, statement {1}")
  @CsvSource({"3, 1", "1, 3", "2, 0", "0, 2"})
  void theStatementsValueDatePrevails(int ofNotice, int ofStatement) throws IOException {
    bank.load(notice(ofNotice));
    bank.load(statement(ofStatement, NORTH));

    assertThat(eurosByDay(4).indexOf(50L)).isEqualTo(ofStatement);
    bank.assertReconciled(50_00, 0);
  }

  /** A bank that reuses its references makes a second credit look like such a repeat. */
  @Test
  void theStatementsValueDatePrevailsAlsoIfARepeatedNoticeHadIt() throws IOException {
    String valued = "<ValDt><Dt>";
    String booked = "<BookgDt><Dt>" + DAY + "</Dt></BookgDt><AcctSvcrRef>B1</AcctSvcrRef>";
    String atOnce = entry("50", "CRDT", booked, detail("50", "NORTH", ""));
    String later = atOnce.replace(valued + DAY, valued + DAY.plusDays(2));
    bank.load(camt054(atOnce));
    bank.load(camt054(later).replace("N-1", "N-2"));
    assertThat(List.of(bank.has("NORTH"), bank.forward())).containsExactly(50_00L, 0L);

    bank.load(camt053("100", "150", later));

    assertThat(eurosByDay(4)).containsExactly(0L, 0L, 50L, 50L);
  }

  @Test
  void whatAnEarlierReleaseCreditedStands() throws IOException {
    // As 77c28c75 booked it: at once, with the value date only in the note.
    String note =
        "{\"entry\":\"EUR1/#1.1\",\"amount\":5000,\"place\":\"PAID_IN\",\"subject\":\"NORTH\",\"source\":\"MT_NOTICE\",\"reported\":\"%s\",\"value_date\":\"%s\",\"member\":\"NORTH\",\"hashes\":\"1 0 0 %x 0\"}"
            .formatted(DAY, DAY.plusDays(2), Hashes.of("B1"));
    KeyedIds ids = new KeyedIds("cards:bank:");
    Movement in = new Movement("cards-world:EUR1", "cards-bank:EUR1", 50_00, "EUR");
    bank.ledger.open(
        List.of(
            new AccountDraft(in.debit(), "EUR", 900, Set.of()),
            new AccountDraft(in.credit(), "EUR", 900, Set.of("history"))));
    bank.ledger
        .submit(
            List.of(
                Posting.of(
                    ids.of("turn/EUR1/1"),
                    Codes.BANK_TURN,
                    new Movement(in.debit(), in.credit(), 0, "EUR")),
                Posting.of(ids.of("entry/EUR1/#1.1"), Codes.BANK_ENTRY, in).with(note),
                bank.money.payIn("NORTH", 50_00, NOSTRO, "bank EUR1/#1.1", "").get(0)))
        .join();

    bank.load(notice(2));
    bank.load(statement(2, NORTH));

    assertThat(eurosByDay(3)).containsOnly(50L);
    bank.assertReconciled(50_00, 0);
  }

  @Test
  void anAssignedCreditStillWaits() throws IOException {
    bank.load(statement(2, STRANGER));

    bank.approve(bank.decisions().assign(bank.item(50_00).name(), "NORTH", 20_00));
    bank.approve(bank.decisions().assign(bank.item(30_00).name(), "NORTH"));

    bank.assertReconciled(0, 0);
    assertThat(eurosByDay(3)).containsExactly(0L, 0L, 50L);
    bank.assertReconciled(50_00, 0);
  }

  @Test
  void aStrangersCreditIsReturnedFromItsValueDate() throws IOException {
    bank.load(statement(1, STRANGER));
    String item = bank.item(50_00).name();
    Counterparty payer = new Counterparty("AT611904300234573201", "", "Bakery", "NORTATWW");
    program.returns().giveBack(item, payer, "anna");
    bank.ledger.approveAll();

    program.serve();
    assertThat(program.refusals).containsExactly("credit_not_available");
    assertThat(program.orders().called(item + "-1")).isEmpty();

    eurosByDay(2);
    assertThat(program.orders().called(item + "-1")).isPresent();
    assertThat(List.of(bank.suspense(), bank.forward())).containsOnly(0L);
  }

  @Test
  void twoPeopleCanMakeItAvailableEarlier() throws IOException {
    bank.load(withoutBookingDates(statement(300, NORTH)));

    bank.approve(bank.decisions().accept(bank.reconcile().forward().get(0).name()));

    bank.assertReconciled(50_00, 0);
    assertThat(bank.forward()).isZero();
  }

  @Test
  void itRepaysADebtOnItsValueDate() throws IOException {
    bank.load(mt940("1", "100,", "130,", line(0, "D20", "NONREF"), line(1, "C50", NORTH)));
    bank.approve(bank.decisions().assign(bank.item(-20_00).name(), "NORTH"));
    assertThat(ModelRun.worth(bank, "NORTH")).isEqualTo(-20_00);

    bank.passTo(1);
    bank.bookDue();

    bank.assertReconciled(30_00, 0);
  }

  @Test
  void aManualPayInOfItIsRefusedEvenDaysLater() throws IOException {
    bank.load(statement(9, NORTH));

    for (int day : List.of(0, 8, 10)) {
      bank.passTo(day);
      bank.bookDue();
      assertThatThrownBy(
              () -> program.announcePayIn(bank.ledger, "NORTH", "EUR", 50_00, "typed", any -> true))
          .hasMessageContaining("the bank reported this amount");
    }
  }

  @ParameterizedTest
  @CsvSource({"false, 50", "true, 0"})
  void matchedWithAManualPayInItCountsOnce(boolean isReversed, long euros) throws IOException {
    bank.money.type("NORTH", 50_00, "EUR", "typed");
    bank.load(statement(2, NORTH));
    bank.approve(bank.decisions().match(bank.item(50_00).name(), List.of("typed")));
    bank.assertReconciled(50_00, 0);

    if (isReversed) {
      bank.load(mt940("2", "150,", "100,", line(2, "RC50", NORTH)));
    }

    assertThat(eurosByDay(3)).containsOnly(euros);
    bank.assertReconciled(euros * 100, 0);
    assertThat(bank.forward()).isZero();
  }

  @Test
  void theNostroDoesNotPayOutOfIt() throws IOException {
    bank.load(
        mt940(
            "1",
            "100,",
            "60,",
            line(0, "C30", NORTH),
            line(0, "D120", "NONREF"),
            line(1, "C50", "SOUTH/a")));
    PayOut payOut = new PayOut("NORTH", "EUR", 30_00, "out-1");
    assertThatThrownBy(() -> program.pay(payOut)).hasMessageContaining("holds only 10.00 EUR");

    eurosByDay(2);

    assertThat(program.payApproved(payOut).order().amount()).isEqualTo(30_00);
  }

  @ParameterizedTest
  @CsvSource({"false, 50", "true, 10"})
  void anOrdersReturnIsRefundedOnItsValueDate(boolean isReversed, long euros) throws IOException {
    bank.load(statement(0, NORTH));
    String order =
        program.payApproved(new PayOut("NORTH", "EUR", 40_00, "out-1")).name().instruction();
    bank.load(
        mt940("2", "150,", "150,", line(0, "D40", order + "//B2"), line(2, "C40", order + "//B3")));
    if (isReversed) {
      bank.declare(Coverage.SEPARATE);
      bank.load(mt940("3", "150,", "110,", line(2, "RC40", order + "//B3")));
    }

    bank.assertReconciled(10_00, 0);
    assertThat(eurosByDay(3)).containsExactly(10L, 10L, euros);
    bank.assertReconciled(euros * 100, 0);
  }

  @ParameterizedTest
  @CsvSource({"0, 3, 0, 0", "3, 0, 3, 2300", "0, 3, 3, 2300", "3, 0, 0, 0"})
  void ofTwoEqualCreditsAReversalTakesThatOfItsValueDate(
      int first, int second, int reversal, long available) throws IOException {
    String payer = "NORTH/funding";

    bank.load(
        mt940(
            "1",
            "100,",
            "123,",
            line(first, "C23", payer),
            line(second, "C23", payer),
            line(reversal, "RC23", payer)));

    assertThat(bank.has("NORTH")).isEqualTo(available);
    assertThat(bank.forward()).isEqualTo(23_00 - available);
  }
}
