package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.bank.CardBank;
import io.tallystick.cards.file.Samples;
import io.tallystick.cards.flow.Clearer;
import io.tallystick.cards.flow.WindowClosing;
import io.tallystick.cards.flow.WindowReads;
import io.tallystick.cards.table.TableName;
import io.tallystick.cards.window.WindowState;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.nostro.desk.PayOut;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.calendar.HolidayCalendar;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Closes, notices, statements and pay-outs. The ledger begins on Monday, 21 December 2026. */
class CardDayTest {
  private static final String NOSTRO =
      "EUR-1,EUR,settlement,DEUTDEFF,DE89370400440532013000,TALYDEFF,,,2026-12-21,0.00";

  @TempDir Path folder;
  private Scheme scheme;
  private final List<PaymentOrder> orders = new ArrayList<>();

  @BeforeEach
  void open() {
    scheme = new Scheme(folder, "mon-fri,20:00,Europe/Berlin", "EUR,1,14:00,yes");
  }

  /** Returns the part of {@code serve} that makes approved pay-outs. */
  private BankDesk withBank(String... members) {
    String instructions =
        Arrays.stream(members)
            .map(one -> one + ",EUR," + one.repeat(4) + "ATWW,,ACCOUNT-" + one)
            .collect(Collectors.joining("\n"));
    Clearer.load(
        scheme.ledger,
        Map.of(TableName.NOSTROS, NOSTRO, TableName.SETTLEMENT_INSTRUCTIONS, instructions));
    return new BankDesk(
        scheme.ledger,
        new CardBank(),
        folder.resolve("bank"),
        ShippedCalendars.read(),
        scheme.clock,
        new BankDesk.Results() {
          @Override
          public void paid(PaymentOrder order, Paid paid) {
            assertThat(paid.file()).isPresent();
            orders.add(order);
          }

          @Override
          public void notPaid(PaymentOrder order, TallystickException reason) {
            scheme.events.add(order.reference() + ' ' + reason.code());
          }

          @Override
          public void loaded(String file, LoadedFile result) {}

          @Override
          public void refused(String file, TallystickException reason) {
            throw reason;
          }
        });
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
            "B", "1", "EUR", "99.75", "2026-12-22", "2026-12-22T13:00:00Z", "", "", "B/window-1");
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
    BankDesk desk = withBank("B", "C");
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
    desk.run("serve");
    assertThat(scheme.events)
        .startsWith("out-1-A settlement_instruction_missing", "out-1-C waits")
        .contains("out-1-C window_unfunded");
    assertThat(orders).isEmpty();
    bank.receive("C", "EUR", 399, "C/window-2");
    bank.report();
    desk.run("serve");
    assertThat(orders).map(PaymentOrder::amount).containsExactly(9_975L);
    scheme.serveAt("2026-12-23T13:00:00Z");
    assertThat(scheme.state(2)).isEqualTo(WindowState.SETTLED);
  }

  @Test
  void aWeekWithSimulatedBanksNeedsOnlyApprovals() throws IOException {
    BankDesk desk = withBank("A", "B", "C");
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
      desk.run("serve");
      assertThat(orders).as("before the approvals").isEmpty();
      scheme.ledger.approveAll();
      desk.run("serve");
      assertThat(orders.stream().mapToLong(PaymentOrder::amount).sum())
          .isEqualTo(new WindowReads(scheme.ledger).nets(window, "EUR").toSettle());
      orders.forEach(
          order ->
              bank.execute(
                  new PayOut(order.payee().member(), "EUR", order.amount(), order.reference())));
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
