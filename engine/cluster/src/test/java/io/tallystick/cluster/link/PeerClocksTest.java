package io.tallystick.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.settlement.ClockReading;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Two nodes whose monotonic clocks have nothing in common. The test knows the true time. */
class PeerClocksTest {
  private static final long MS = 1_000_000;

  private long trueNanos;

  private final class Node {
    final int address;
    final long clock;
    long startNanos;
    final PeerClocks clocks;

    Node(int address, long clock, long startNanos) {
      this.address = address;
      this.clock = clock;
      this.startNanos = startNanos;
      this.clocks = new PeerClocks(clock);
    }

    long now() {
      return startNanos + trueNanos;
    }

    void send(Node to, long transitNanos) {
      PeerClocks.Stamp stamp = clocks.stamp(to.address, now());
      trueNanos += transitNanos;
      to.clocks.received(address, stamp, to.now());
    }

    OptionalLong read(Node other) {
      return clocks.toLocal(new ClockReading(other.clock, other.now()));
    }
  }

  private final Node a = new Node(1, 1, Long.MAX_VALUE - 5 * MS);
  private final Node b = new Node(2, 2, -7_000_000 * MS);

  @Test
  void aReadingIsUnknownUntilARoundTrip() {
    a.send(b, MS);
    assertThat(b.read(a)).isEmpty();
    assertThat(b.read(b)).hasValue(b.now());
    b.send(a, MS);
    assertThat(a.read(b)).hasValue(a.now());
  }

  @Test
  void messagesThatWaitedInAQueueChangeNothing() {
    a.send(b, 25 * MS);
    b.send(a, 25 * MS);
    a.send(b, 400 * MS);
    b.send(a, 90 * MS);
    assertThat(a.read(b)).hasValue(a.now());
    assertThat(b.read(a)).hasValue(b.now());
  }

  @Test
  void aDelayInOneDirectionIsSharedByBoth() {
    a.send(b, 10 * MS);
    b.send(a, 2 * MS);
    assertThat(a.read(b)).hasValue(a.now() - 4 * MS);
  }

  @Test
  void aDriftingClockIsFollowed() {
    for (int heartbeat = 0; heartbeat < 10_000; heartbeat++) {
      // 50 parts in a million.
      b.startNanos += 10_000;
      trueNanos += 198 * MS;
      a.send(b, MS);
      b.send(a, MS);
    }
    assertThat(Math.abs(a.read(b).orElseThrow() - a.now())).isLessThan(MS / 8);
  }

  @Test
  void aRestartedPeerHasANewClock() {
    a.send(b, MS);
    b.send(a, MS);
    Node again = new Node(2, 3, 42);
    again.send(a, MS);
    assertThat(a.read(b)).isEmpty();
    assertThat(a.read(again)).isEmpty();
    a.send(again, MS);
    again.send(a, MS);
    assertThat(a.read(again)).hasValue(a.now());
  }
}
