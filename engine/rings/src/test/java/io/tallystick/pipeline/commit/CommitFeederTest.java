package io.tallystick.pipeline.commit;

import static org.assertj.core.api.Assertions.assertThat;

import com.lmax.disruptor.BlockingWaitStrategy;
import io.tallystick.ordering.CommittedEntries;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.pipeline.thread.FatalFailure;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class CommitFeederTest {
  private final FatalFailure failures = new FatalFailure();

  /** An ordering whose reader fails with an {@link Error}. */
  private static final class Unreadable implements CommittedEntries {
    @Override
    public CommittedEntry take(long timeoutNanos) {
      throw new StackOverflowError("simulated");
    }

    @Override
    public boolean isStopped() {
      return false;
    }

    @Override
    public boolean hasNext() {
      return true;
    }

    @Override
    public void close() {}
  }

  /** Otherwise a leader would keep sending heartbeats without applying anything. */
  @Test
  void whateverEndsItStopsTheNode() {
    CommitRing ring =
        new CommitRing(4, new BlockingWaitStrategy(), Executors.defaultThreadFactory(), failures);
    CommitFeeder feeder =
        new CommitFeeder(new Unreadable(), ring, failures, () -> true, () -> false);
    feeder.start();
    Awaitility.await().until(feeder::hasStopped);
    assertThat(failures.isFailed()).isTrue();
  }
}
