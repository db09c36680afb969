package io.tallystick.queue.settle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.settle.QueueFunding.Money;
import io.tallystick.queue.settle.QueueRounds.When;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.choice.Choice;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs every 30 seconds, and when a balance has risen by 100. */
class QueueRoundsTest {
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(QueueCode::isOurs);
  private Instant now = Instant.ofEpochSecond(InMemoryLedger.BEGIN_NS / 1_000_000_000);
  private final QueueRounds rounds =
      new QueueRounds(
          ledger,
          new QueueRuns(ledger, new Choice(BestOfAll::of), () -> now),
          () -> now,
          new When(Duration.ofSeconds(30), Optional.of(currency -> 100)));
  private int payIns;

  private void payIn(String bank, long amount) {
    PaymentName name = new PaymentName(bank, "in-" + payIns++);
    new QueueFunding(ledger).payIn(new Money(name, "EUR", amount), "test");
    ledger.approveAll();
  }

  /** Payments that settle in a round after this many seconds; none if there was no run. */
  private List<Long> turnAfter(int seconds) {
    now = now.plusSeconds(seconds);
    List<Long> settled = new ArrayList<>();
    rounds.turn(run -> settled.add(run.settled().count()));
    return settled;
  }

  @Test
  void aRunStartsInTimeOrWhenABankHasReceivedMuch() {
    new QueueDesk(ledger, () -> now)
        .enterAll(
            List.of(payment("A/1", "B", 120), payment("A/2", "B", 50), payment("B/1", "C", 1_000)));
    assertThat(turnAfter(0)).as("the first turn runs").containsExactly(0L);
    assertThat(turnAfter(10)).as("nothing has changed").isEmpty();
    payIn("A", 60);
    assertThat(turnAfter(1)).as("60 more are too few").isEmpty();
    payIn("A", 40);
    assertThat(turnAfter(1)).as("100 more since the run").containsExactly(1L);
    assertThat(turnAfter(1)).as("what a run moves starts no other").isEmpty();
    payIn("A", 70);
    assertThat(turnAfter(16)).as("29 seconds after the first run").isEmpty();
    assertThat(turnAfter(1)).as("30 seconds after it").containsExactly(1L);
    assertThat(turnAfter(30)).containsExactly(0L);
  }

  private static Payment payment(String name, String payee, long amount) {
    return new Payment(PaymentName.parse(name), payee, amount, "EUR", Priority.NORMAL, Times.ANY);
  }
}
