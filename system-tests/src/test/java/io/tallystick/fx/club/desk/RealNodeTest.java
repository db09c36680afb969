package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value date on a real ledger, over its real socket. */
@Tag("programs")
class RealNodeTest {
  private static final DeskRules RULES =
      Samples.rules(
          "A: EUR 10000000, USD 10000000, all 100000000",
          "B: EUR 10000000, USD 10000000, all 100000000");

  @TempDir Path folder;
  private Instant now = Samples.CAPTURE;
  private RemoteLedger ledger;

  private ClubDesk open(String snapshot) {
    return Clubs.open(ledger, RULES, folder.resolve(snapshot), () -> now);
  }

  @Test
  void tradesAreCapturedFundedAndSettled() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).embed();
        LedgerClient client = LedgerClient.connect(ClientOptions.of(node.url()))) {
      ledger = new RemoteLedger(client, Code::isOurs);
      ClubDesk desk = open("one");
      assertThatThrownBy(desk::setLimits).hasMessageContaining("--no-approvals");
      ControlPolicy.askNobody(client);
      assertThat(desk.setLimits().changed()).hasSize(4);
      List<Trade> trades = new ArrayList<>();
      for (int number = 0; number < 500; number++) {
        String way = number % 2 == 0 ? "buys EUR 1000 from" : "sells EUR 1000 to";
        Trade trade = Samples.trade("A/%d %s B for USD 1100".formatted(number, way));
        trades.add(trade);
        trades.add(Samples.mirrored(trade));
      }
      assertThat(desk.capture(trades)).allMatch(Capture::isTaken);
      assertThat(desk.capture(trades.subList(0, 3))).allMatch(Capture::isTaken);
      assertThat(desk.book().trades(TradeState.MATCHED)).hasSize(1_000);
      utiBelongsToOneTrade(desk, open("three"));
      for (String bank : List.of("A", "B")) {
        var payment = Samples.payment(bank, "USD", 5_000, "bank-17");
        assertThat(desk.payIn(payment).outcome()).isEqualTo(PaymentOutcome.DONE);
        assertThat(desk.payIn(payment).outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
      }

      now = Samples.SETTLE;
      ClubDesk other = open("two");
      other.cancel(new TradeId("A", "0"));
      desk.openDay(Samples.VALUE_DATE);
      SettlementRun run = other.settle();
      assertThat(run.waiting()).isEmpty();
      assertThat(run.settled()).hasSize(499);
      assertThat(desk.payOut(Samples.payment("A", "USD", 4_000, "out-1")).outcome())
          .isEqualTo(PaymentOutcome.DONE);
      assertThat(desk.closeDay(Samples.VALUE_DATE).shorts())
          .containsExactly(new DayClose.ShortBank("A", "EUR", 1_000));
      assertThat(desk.payIn(Samples.payment("A", "EUR", 1_000, "bank-18")).outcome())
          .isEqualTo(PaymentOutcome.DONE);
      assertThat(desk.closeDay(Samples.VALUE_DATE).isClosed()).isTrue();
      other.catchUp();
      assertThat(other.openDays()).isEmpty();
    }
  }

  private static void utiBelongsToOneTrade(ClubDesk desk, ClubDesk other) {
    assertThat(captureWithUti(desk, "u1")).isEqualTo("ALLEGED");
    assertThat(captureWithUti(desk, "u1")).isEqualTo("ALLEGED");
    assertThat(captureWithUti(other, "u2")).isEqualTo("uti_used");
    other.cancel(new TradeId("A", "u1"));
    assertThat(captureWithUti(other, "u3")).isEqualTo("ALLEGED");
    assertThat(captureWithUti(desk, "u4")).isEqualTo("uti_used");
    desk.cancel(new TradeId("A", "u3"));
  }

  private static String captureWithUti(ClubDesk desk, String id) {
    Trade trade =
        Samples.withUti(Samples.trade("A/" + id + " buys EUR 7000 from B for USD 7700"), "U");
    Capture capture = desk.capture(List.of(trade)).get(0);
    return capture.isTaken()
        ? capture.view().state().name()
        : capture.refusal().orElseThrow().code();
  }
}
