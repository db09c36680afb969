package io.tallystick.cards.settlement.closing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HeldWindowsTest {
  private static final int WINDOWS = 100;

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final Ids ids = new Ids();
  private final WindowClosing closing = new WindowClosing(ledger);
  private int transfers;
  private int requests;

  private final ForwardingLedger counting =
      new ForwardingLedger(ledger) {
        @Override
        public Map<String, Balances> balances(Collection<String> accounts, long atNs) {
          requests++;
          return super.balances(accounts, atNs);
        }

        @Override
        public Optional<Settled> find(Id id) {
          requests++;
          return super.find(id);
        }

        @Override
        public List<Settled> find(Query query) {
          requests++;
          return super.find(query);
        }
      };

  private final WindowRound round = new WindowRound(counting, new WindowClosing(counting));

  private void move(String debit, String credit, long amount) {
    transfers++;
    Movement movement = new Movement(debit, credit, amount, "EUR");
    Posting posting = Posting.of(ids.of("test/" + transfers), Code.CORRECTION, movement);
    assertThat(ledger.submit(List.of(posting)).join().get(0).isSettled()).isTrue();
  }

  /** A owes 1.00 in each window and has no funds. */
  @BeforeEach
  void manyHeldWindows() {
    Clearer.load(ledger);
    WindowDesk desk = new WindowDesk(ledger);
    for (int window = 1; window <= WINDOWS; window++) {
      move("pos:A:EUR", "pos:B:EUR", 100);
      closing.close("anna");
      desk.settle(window, "EUR", "anna");
      desk.settle(window, "USD", "anna");
    }
    assertThat(round.advance(Instant.EPOCH)).isEmpty();
  }

  @Test
  void aRoundReadsBalancesOnceForAllOfThem() {
    requests = 0;
    assertThat(round.advance(Instant.EPOCH)).isEmpty();
    assertThat(requests).isLessThan(10);
  }

  @Test
  void fundsSettleTheOldestWindows() {
    move("ext:A:EUR", "set:A:EUR", 250);
    assertThat(round.advance(Instant.EPOCH))
        .extracting(step -> step.state().window() + " " + step.state().state())
        .containsExactly("1 SETTLED", "2 SETTLED");
    assertThat(ledger.net("set:A:EUR")).isEqualTo(50);
  }
}
