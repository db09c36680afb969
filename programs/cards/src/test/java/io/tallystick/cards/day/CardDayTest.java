package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Arbitrations;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts.Withheld;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowRound;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.payout.PayOutLog;
import io.tallystick.nostro.payout.PayOutRunner;
import io.tallystick.nostro.payout.UnwrittenFiles;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.calendar.HolidayCalendar;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Closes, notices, statements and pay-outs. The ledger begins on Monday, 21 December 2026. */
class CardDayTest {
  private static final String NOSTRO =
      "EUR-1,EUR,settlement,DEUTDEFF,DE89370400440532013000,TALYDEFF,,,2026-12-21,0.00";

  @TempDir Path folder;
  private Scheme scheme;
  private final List<PayOut> orders = new ArrayList<>();

  @BeforeEach
  void open() {
    scheme = new Scheme(folder, "mon-fri,20:00,Europe/Berlin", "EUR,1,14:00,yes");
  }

  /** Returns the part of {@code serve} that makes approved pay-outs. */
  private PayOutRunner withBank(String... members) {
    String instructions =
        Arrays.stream(members)
            .map(one -> one + ",EUR," + one.repeat(4) + "ATWW,,ACCOUNT-" + one)
            .collect(Collectors.joining("\n"));
    Clearer.load(
        scheme.ledger,
        Map.of(TableName.NOSTROS, NOSTRO, TableName.SETTLEMENT_INSTRUCTIONS, instructions));
    return desk(scheme.ledger);
  }

  private PayOutRunner desk(Ledger ledger) {
    return new PayOutRunner(
        ledger,
        new CardBank(),
        folder.resolve("bank"),
        scheme.clock,
        new PayOutLog() {
          @Override
          public void ordered(PayOut payOut, Path file) {
            assertThat(file).exists();
            orders.add(payOut);
          }

          @Override
          public void awaitsApproval(PayOut payOut) {
            scheme.awaitsApproval(payOut);
          }

          @Override
          public void refused(PayOut payOut, TallystickException reason) {
            scheme.refused(payOut, reason);
          }

          @Override
          public void notWritten(PayOut payOut, String cause) {
            throw new AssertionError(cause);
          }
        },
        "serve");
  }

  @Test
  void eachCloseHappensOnceAndMissedOnesBecomeOne() throws IOException {
    scheme.serveAt("2026-12-21T18:59:00Z");
    assertThat(scheme.closed()).as("Friday's close was before the table").isZero();
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.restart();
    scheme.serve();
    assertThat(scheme.closed()).isEqualTo(1);
    scheme.serveAt("2026-12-28T19:00:01Z");
    scheme.restart();
    scheme.serve(Instant.parse("2026-12-28T18:59:00Z"));
    assertThat(scheme.closed()).as("a copy whose clock is behind").isEqualTo(2);
  }

  @Test
  void aManualCloseThatTakesTheMarkDoesNotCostTheScheduledOne() {
    Ledger racing =
        new ForwardingLedger(scheme.ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (scheme.closed() == 0) {
              new WindowClosing(scheme.ledger).close("anna");
            }
            return super.submit(rows);
          }
        };
    assertThat(new WindowClosing(racing).closeAt(Samples.TAKEN, "serve")).contains(2);
  }

  @Test
  void missingFilesAreWrittenAfterARestartAndAnUnusableFolderStopsNobody() throws IOException {
    scheme.sell("A", "B", 10_000);
    scheme.serveAt("2026-12-21T19:00:00Z");
    assertThat(scheme.notice("B", 1))
        .containsExactly(
            "B",
            "1",
            "EUR",
            "99.75",
            "2026-12-22",
            "2026-12-22T13:00:00Z",
            "",
            "",
            "B/window-1",
            "0.00",
            "0.00",
            "0.00",
            "99.75");
    assertThat(scheme.notice("A", 1)).isEmpty();
    Files.delete(scheme.file("A", 1, ".csv"));
    scheme.sell("A", "C", 400);
    new WindowClosing(scheme.ledger).close("anna");
    new WindowClosing(scheme.ledger).close("anna");
    Files.move(folder.resolve("out/C"), folder.resolve("moved"));
    Files.createFile(folder.resolve("out/C"));
    scheme.restart();
    scheme.serve();
    assertThat(List.of(1, 2, 3))
        .allSatisfy(window -> assertThat(scheme.file("A", window, ".csv")).exists());
    assertThat(folder.resolve("out/.undelivered/C/C-EUR-2.funding.csv")).exists();
    assertThat(folder.resolve("out/.undelivered/C/C-EUR-3.camt053.xml")).exists();
  }

  @Test
  void aCreditorKeepsWhatItOwesInOtherWindowsAndIsPaidOnce() throws IOException {
    scheme.sell("A", "B", 10_000);
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.sell("C", "A", 4_000);
    scheme.serveAt("2026-12-22T19:00:00Z");
    assertThat(scheme.state(1)).isEqualTo(WindowState.HELD);
    scheme.payIn("B", 9_975, "B/window-1");
    scheme.serve();
    scheme.restart();
    scheme.serveAt("2026-12-23T13:00:00Z");
    assertThat(scheme.events).containsExactly("out-1-A 5985", "out-2-C 3990");
    assertThat(scheme.withheld)
        .containsExactly(
            new Withheld(
                new Payment("A", "EUR", 3_990, "out-1-2-A"),
                3_990,
                "A has 99.75 and owes 39.90 in unsettled windows"));
  }

  @Test
  void bothPartiesReceiveADecisionWithItsWindow() throws IOException {
    scheme.sell("A", "B", 10_000);
    for (String step :
        List.of("B chargeback", "A representment", "B pre-arbitration", "B arbitration")) {
      String member = step.substring(0, 1);
      List<String> record = List.of(Disputes.record("1 c" + step.substring(1) + " 700"));
      Clearer.clear(scheme.ledger, Disputes.file(member, scheme.next(member), "", record));
    }
    new Arbitrations(scheme.ledger).decide(Disputes.arn(1), "c", "A", "anna");
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.ledger.approveAll();
    scheme.serveAt("2026-12-22T19:00:00Z");
    scheme.serveAt("2026-12-23T19:00:00Z");
    for (String party : List.of("A", "B")) {
      Path out = folder.resolve("out").resolve(party);
      assertThat(out).isDirectoryNotContaining("glob:**/NETWORK-window-[13].disputes");
      assertThat(Files.readAllLines(out.resolve("NETWORK-window-2.disputes")))
          .hasSize(3)
          .startsWith(
              "H|TCF1|NETWORK|2|2026-12-22T19:00:00Z",
              "D|" + Disputes.arn(1) + "|c|decision|700|EUR|4837||for A by anna");
    }
    assertThat(folder.resolve("out/C")).isDirectoryNotContaining("glob:**.disputes");
  }

  @Test
  void aDebtThatIsPaidInIsNotDeducted() throws IOException {
    scheme.sell("A", "B", 10_000);
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.sell("C", "A", 20_000);
    scheme.serveAt("2026-12-22T19:00:00Z");
    scheme.payIn("A", 19_950, "A/window-2");
    scheme.payIn("B", 9_975, "B/window-1");
    scheme.serve();
    scheme.serveAt("2026-12-23T13:00:00Z");
    assertThat(scheme.events).containsExactly("out-1-A 9975", "out-2-C 19950");
    assertThat(scheme.withheld).isEmpty();
  }

  /** Settles a window in which A gets 99.75, and stops before its pay-outs are fixed. */
  private void settle() throws IOException {
    scheme.sell("A", "B", 10_000);
    scheme.payIn("B", 9_975, "B/window-1");
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.passTo(Instant.parse("2026-12-22T13:00:00Z"));
    new WindowRound(scheme.ledger, new WindowClosing(scheme.ledger))
        .advance(scheme.clock.instant());
  }

  /** A ledger on which something happens just before or after the first chain with a code. */
  private Ledger interrupted(int code, boolean isAfter, Attempts.Work other) {
    AtomicBoolean isFirst = new AtomicBoolean(true);
    return new ForwardingLedger(scheme.ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        if (rows.stream().noneMatch(row -> row.code() == code) || !isFirst.getAndSet(false)) {
          return super.submit(rows);
        }
        CompletableFuture<List<RowResult>> results = isAfter ? super.submit(rows) : null;
        try {
          other.run();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        return isAfter ? results : super.submit(rows);
      }
    };
  }

  private AutomaticPayOuts copy(Ledger ledger) {
    return new AutomaticPayOuts(ledger, new CardBank(), folder, scheme.clock, scheme, "serve");
  }

  private static void crash() throws IOException {
    throw new IOException("killed");
  }

  private String onlyOrder() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("bank/out"))) {
      List<Path> all = files.toList();
      assertThat(all).hasSize(1);
      return Files.readString(all.get(0));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ofTwoCopiesOnlyTheOneThatBooksAnOrderWritesIt(boolean isAfter) throws IOException {
    settle();
    PayOutRunner other = withBank("A");
    scheme.serve();
    scheme.ledger.approveAll();
    Attempts.Work round =
        () -> {
          other.finish();
          if (isAfter) {
            assertThat(folder.resolve("bank/out")).isDirectoryNotContaining("glob:**.xml");
          }
        };
    desk(interrupted(Code.PAY_OUT, isAfter, round)).finish();
    other.finish();
    assertThat(orders).hasSize(1);
    assertThat(onlyOrder()).doesNotContain("PssblDplct");
  }

  @Test
  void anotherCopyWritesTheOrderOfOneThatEndedAfterBookingIt() throws IOException {
    settle();
    PayOutRunner other = withBank("A");
    scheme.serve();
    scheme.ledger.approveAll();
    PayOutRunner killed = desk(interrupted(Code.PAY_OUT, true, CardDayTest::crash));
    assertThatThrownBy(() -> killed.finish()).hasMessageContaining("killed");
    scheme.ledger.pass(UnwrittenFiles.BOOKERS_TIME);
    other.finish();
    assertThat(onlyOrder()).contains("PssblDplct");
  }

  @ParameterizedTest
  @CsvSource({
    Code.PAY_OUTS_FIXED + ",false",
    Code.PAY_OUT + ",false",
    Code.PAY_OUT + ",true",
  })
  void twoCopiesWithoutANostroWriteOneFile(int code, boolean isAfter) throws IOException {
    settle();
    copy(interrupted(code, isAfter, scheme::serve)).run();
    scheme.ledger.pass(Duration.ofMinutes(2));
    scheme.serve();
    assertThat(scheme.events).containsExactly("out-1-A 9975");
  }

  @Test
  void aCopyThatComesLateAcceptsTheAmountsOfTheFirst() throws IOException {
    AutomaticPayOuts late = copy(scheme.ledger);
    scheme.sell("A", "C", 400);
    late.run();
    scheme.payIn("C", 399, "C/window-1");
    settle();
    scheme.serve();
    late.run();
    assertThat(scheme.events).containsExactly("out-1-A 10374");
    assertThat(scheme.withheld).isEmpty();
  }

  @Test
  void aFileWithoutANostroIsWrittenAMinuteAfterItsCopyEnded() throws IOException {
    settle();
    AutomaticPayOuts killed = copy(interrupted(Code.PAY_OUT, true, CardDayTest::crash));
    assertThatThrownBy(() -> killed.run()).hasMessageContaining("killed");
    scheme.serve();
    assertThat(scheme.events).isEmpty();
    scheme.serveAt("2026-12-22T13:02:00Z");
    assertThat(scheme.events).containsExactly("out-1-A 9975");
  }

  @Test
  void windowsSettledWhileItWasOffAreNeverPaidOut() throws IOException {
    Clearer.load(scheme.ledger, Map.of(TableName.FUNDING, "EUR,1,14:00,no"));
    scheme.sell("A", "B", 10_000);
    scheme.payIn("B", 9_975, "early");
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.serveAt("2026-12-22T13:00:00Z");
    assertThat(scheme.state(1)).isEqualTo(WindowState.SETTLED);
    Clearer.load(scheme.ledger, Map.of(TableName.FUNDING, "EUR,1,14:00,yes"));
    scheme.serve();
    assertThat(scheme.events).isEmpty();
  }

  @Test
  void aPayOutThatFailsOrIsApprovedLateBlocksNothing() throws IOException {
    PayOutRunner desk = withBank("B", "C");
    scheme.sell("A", "B", 10_000);
    scheme.sell("C", "B", 10_000);
    BankDay bank =
        new BankDay(
            scheme.ledger, new CardBank(), folder.resolve("bank"), Samples.DAY, scheme.clock);
    bank.receive("B", "EUR", 19_950, "B/window-1");
    bank.report();
    scheme.serveAt("2026-12-21T19:00:00Z");
    scheme.serveAt("2026-12-22T13:00:00Z");
    scheme.sell("B", "C", 400);
    scheme.serveAt("2026-12-22T19:00:00Z");
    scheme.ledger.approveAll();
    desk.finish();
    assertThat(scheme.events)
        .startsWith("out-1-A settlement_instruction_missing", "out-1-C waits")
        .contains("out-1-C window_unfunded");
    assertThat(orders).isEmpty();
    bank.receive("C", "EUR", 399, "C/window-2");
    bank.report();
    desk.finish();
    assertThat(orders).map(PayOut::amount).containsExactly(9_975L);
    scheme.serveAt("2026-12-23T13:00:00Z");
    assertThat(scheme.state(2)).isEqualTo(WindowState.SETTLED);
  }

  @Test
  void aWeekWithSimulatedBanksNeedsOnlyApprovals() throws IOException {
    PayOutRunner desk = withBank("A", "B", "C");
    List<String> members = List.of("A", "B", "C");
    Random random = new Random(54);
    scheme.serveAt("2027-01-04T08:00:00Z");
    for (LocalDate day :
        LocalDate.parse("2027-01-04")
            .datesUntil(LocalDate.parse("2027-01-12"))
            .filter(one -> !HolidayCalendar.isWeekend(one))
            .toList()) {
      scheme.serveAt(day + "T09:00:00Z");
      BankDay bank =
          new BankDay(scheme.ledger, new CardBank(), folder.resolve("bank"), day, scheme.clock);
      int window = scheme.closed();
      for (String member : members) {
        List<String> notice = scheme.notice(member, window);
        if (!notice.isEmpty()) {
          assertThat(notice.subList(4, 8))
              .containsExactly(
                  day.toString(), day + "T13:00:00Z", "DEUTDEFF", "DE89370400440532013000");
          bank.receive(member, "EUR", Scheme.minorUnits(notice.get(3)), notice.get(8));
        }
        scheme.sell(
            member, members.get((members.indexOf(member) + 1) % 3), 1L + random.nextInt(100_000));
      }
      bank.report();
      scheme.serveAt(day + "T13:00:00Z");
      desk.finish();
      assertThat(orders).as("before the approvals").isEmpty();
      scheme.ledger.approveAll();
      desk.finish();
      assertThat(orders.stream().mapToLong(PayOut::amount).sum())
          .isEqualTo(new WindowReads(scheme.ledger).nets(window, "EUR").toSettle());
      orders.forEach(bank::execute);
      orders.clear();
      scheme.restart();
      scheme.serveAt(day + "T19:00:00Z");
      assertThat(scheme.state(window)).isEqualTo(WindowState.SETTLED);
      assertThat(bank.close()).allMatch(Reconciliation::isEven);
      assertThat(members).allMatch(member -> scheme.ledger.net("set:" + member + ":EUR") == 0);
    }
    assertThat(scheme.closed()).isEqualTo(7);
    assertThat(scheme.events).isNotEmpty().allMatch(event -> event.endsWith(" waits"));
  }
}
