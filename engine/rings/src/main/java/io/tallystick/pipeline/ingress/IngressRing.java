package io.tallystick.pipeline.ingress;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.ExceptionHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.ProducerType;
import io.tallystick.base.TallystickException;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.SettlementError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/** The ring that collects bodies from all callers. Limited in slots and bytes; never blocks. */
public final class IngressRing implements Intake, AutoCloseable {
  /** Retry delay for callers if the ring is full: roughly the time to drain it. */
  private static final long RETRY_AFTER_MS = 1_000;

  private final Disruptor<IngressSlot> disruptor;
  private final RingBuffer<IngressSlot> ring;
  private final Admission admission;
  private final ProposalsInFlight flight;
  private final AtomicLong queuedBytes = new AtomicLong();
  private final long queuedBytesMax;

  /** Bytes taken by the batcher but not proposed yet; confined to its thread. */
  private long gatheredBytes;

  /** Position of the first body that is not proposed yet; confined to the batcher's thread. */
  private long firstWaiting;

  /** The batcher is woken once the ring is filled up to this position. */
  private volatile long wakeAt = Long.MAX_VALUE;

  private volatile boolean closed;

  public IngressRing(
      int slots,
      long queuedBytesMax,
      Admission admission,
      ProposalsInFlight flight,
      WaitStrategy wait,
      ThreadFactory threads,
      EventHandler<IngressSlot> batcher,
      ExceptionHandler<Object> failures) {
    this.queuedBytesMax = queuedBytesMax;
    this.admission = admission;
    this.flight = flight;
    this.disruptor = new Disruptor<>(IngressSlot::new, slots, threads, ProducerType.MULTI, wait);
    this.disruptor.setDefaultExceptionHandler(failures);
    this.disruptor.handleEventsWith(
        (slot, sequence, endOfBatch) -> take(slot, sequence, endOfBatch, batcher));
    this.ring = disruptor.start();
  }

  private void take(
      IngressSlot slot, long sequence, boolean endOfBatch, EventHandler<IngressSlot> batcher)
      throws Exception {
    int bytes = slot.isTick() ? 0 : slot.body.waitingBytes();
    boolean end = endOfBatch;
    try {
      if (end && !slot.isTick() && awaitTurn()) {
        end = ring.getCursor() == sequence;
      }
      gatheredBytes = end ? 0 : gatheredBytes + bytes;
      firstWaiting = end ? sequence + 1 : firstWaiting;
      batcher.onEvent(slot, sequence, end);
    } finally {
      slot.clear();
      queuedBytes.addAndGet(-bytes);
    }
  }

  private boolean awaitTurn() throws InterruptedException {
    wakeAt = firstWaiting + flight.callersExpected() - 1;
    boolean waited =
        flight.awaitTurn(
            () -> gatheredBytes + queuedBytes.get(), () -> ring.getCursor() + 1 - firstWaiting);
    wakeAt = Long.MAX_VALUE;
    return waited;
  }

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    TallystickException refusal = admission.refusal();
    if (refusal == null && closed) {
      refusal = SettlementError.NODE_STOPPING.retry("the node is stopping", 1_000);
    }
    if (refusal != null) {
      reply.completeExceptionally(refusal);
      return reply;
    }
    int bytes = body.waitingBytes();
    long enteredNanos = System.nanoTime();
    if (queuedBytes.addAndGet(bytes) > queuedBytesMax
        || !ring.tryPublishEvent(
            (slot, sequence) -> {
              slot.set(body, reply, deadlineNanos);
              slot.enteredNanos = enteredNanos;
            })) {
      queuedBytes.addAndGet(-bytes);
      reply.completeExceptionally(
          RingError.QUEUE_FULL.retry(
              "too many bodies are waiting to be batched; slow down", RETRY_AFTER_MS));
    } else if (ring.getCursor() >= wakeAt) {
      flight.wake();
    }
    return reply;
  }

  /** Makes the batcher check whether an empty batch is due; does nothing if the ring is full. */
  public void tick() {
    if (!closed) {
      ring.tryPublishEvent((slot, sequence) -> slot.clear());
    }
  }

  /** Size of waiting bodies. */
  public long queuedBytes() {
    return queuedBytes.get();
  }

  /** Number of used slots. */
  public long queuedBodies() {
    return ring.getBufferSize() - ring.remainingCapacity();
  }

  @Override
  public void close() {
    closed = true;
    disruptor.halt();
  }
}
