package io.tallystick.pipeline.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.lmax.disruptor.BlockingWaitStrategy;
import io.tallystick.pipeline.thread.FatalFailure;
import io.tallystick.pipeline.thread.RingThreads;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IngressRingTest {
  private final ProposalsInFlight flight = new ProposalsInFlight(4, () -> 0);
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final FatalFailure failures = new FatalFailure();
  private final IngressRing ring =
      new IngressRing(
          64,
          1L << 30,
          new Admission(),
          flight,
          new BlockingWaitStrategy(),
          new RingThreads("ring-ingress"),
          (slot, sequence, endOfBatch) -> seen.add(slot.body.rows() + (endOfBatch ? " end" : "")),
          failures);

  @AfterEach
  void close() {
    ring.close();
  }

  @Test
  void whatComesWhileASmallProposalIsUnderWayLeavesTogether() {
    submit(1);
    await().until(() -> seen.equals(List.of("1 end")));
    fillFlight();
    submit(2);
    await().during(20, TimeUnit.MILLISECONDS).until(() -> seen.size() == 1);
    submit(3);
    submit(4);
    assertThat(seen).hasSize(1);
    flight.arrive(1, 7);
    await().until(() -> seen.equals(List.of("1 end", "2", "3", "4 end")));
  }

  @Test
  void aLargeBodyWaitsForNobody() {
    fillFlight();
    submit(Body.ROWS_MAX);
    await().until(() -> seen.equals(List.of("8190 end")));
    assertThat(flight.isEmpty()).isFalse();
  }

  @Test
  void smallBodiesThatWaitLeaveWithALargeOneThatComes() {
    fillFlight();
    submit(2);
    submit(Body.ROWS_MAX);
    await().until(() -> seen.size() == 2);
    assertThat(seen.get(1)).isEqualTo("8190 end");
    assertThat(flight.isEmpty()).isFalse();
  }

  @Test
  void bodiesThatAreLargeTogetherWaitForNobody() {
    fillFlight();
    int third = ProposalsInFlight.SMALL_BYTES / Body.RECORD_BYTES / 3 + 1;
    submit(third);
    submit(third);
    await()
        .during(20, TimeUnit.MILLISECONDS)
        .until(() -> seen.stream().noneMatch(body -> body.endsWith("end")));
    submit(third);
    // The third is counted just before it enters the ring, so the others may be sent without it.
    await().until(() -> seen.stream().anyMatch(body -> body.endsWith("end")));
    assertThat(flight.isEmpty()).isFalse();
  }

  /** The clock stands still, so the interval between proposals never ends. */
  @Test
  void underLoadBodiesLeaveOnceAsManyWaitAsRecentlyCameTogether() {
    PendingBatch batch = new PendingBatch();
    for (int i = 0; i < 6; i++) {
      batch.add(new PendingBatch.Caller(1, false, 0, new CompletableFuture<>()));
    }
    batch.stamp(1, 7);
    flight.depart(batch);
    flight.arrive(1, 7);
    for (int i = 0; i < 5; i++) {
      submit(1);
    }
    await().during(20, TimeUnit.MILLISECONDS).until(() -> !seen.contains("1 end"));
    submit(1);
    await().until(() -> seen.equals(List.of("1", "1", "1", "1", "1", "1 end")));
  }

  private void submit(int rows) {
    Body body =
        new Body(BodyKind.TRANSFERS, rows, new byte[rows * Body.RECORD_BYTES], List.of(), false);
    assertThat(ring.submit(body, Long.MAX_VALUE)).isNotCompletedExceptionally();
  }

  /** Departs as many small proposals as may be in flight. */
  private void fillFlight() {
    for (int i = 0; i < ProposalsInFlight.SMALL_MAX; i++) {
      depart(7 + i);
    }
  }

  private void depart(long stamp) {
    PendingBatch batch = new PendingBatch();
    batch.stamp(1, stamp);
    flight.depart(batch);
  }
}
