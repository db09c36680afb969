package io.tallystick.cards.scheme.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The window of a transfer is found with few requests, however many windows there are. */
class WindowClockTest {
  private static final int WINDOWS = 5_000;

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private int requests;

  @Test
  void anyWindowIsFoundWithFewRequests() {
    Clearer.load(ledger);
    Ids ids = new Ids();
    List<Long> times = new ArrayList<>();
    for (int window = 1; window <= WINDOWS; window++) {
      times.add(settle(Posting.of(ids.of("test/" + window), Code.CORRECTION, Accounts.none())));
      settle(new WindowClosed(window, "anna").posting(ids));
    }
    times.add(settle(Posting.of(ids.of("test/0"), Code.CORRECTION, Accounts.none())));
    WindowClock clock =
        new WindowClock(
            new ForwardingLedger(ledger) {
              @Override
              public Optional<Settled> find(Id id) {
                requests++;
                return super.find(id);
              }
            });
    Random random = new Random(36);
    for (int turn = 0; turn < 500; turn++) {
      int far = random.nextInt(times.size());
      for (int at : new int[] {far, Math.max(0, far - random.nextInt(12)), far, times.size() - 1}) {
        requests = 0;
        assertThat(clock.windowOf(times.get(at))).isEqualTo(at + 1);
        assertThat(requests).isLessThan(50);
      }
    }
  }

  private long settle(Posting posting) {
    return ledger.submit(List.of(posting)).join().get(0).timestampNs();
  }
}
