package io.tallystick.pipeline.commit;

import com.lmax.disruptor.EventHandler;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.ProducerType;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.pipeline.thread.FatalFailure;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;

/** The ring that passes settled entries through apply and seal, in order. */
public final class CommitRing implements AutoCloseable {
  private final Disruptor<CommitSlot> disruptor;
  private final RingBuffer<CommitSlot> ring;
  private final LumpWait wait;
  private final AtomicBoolean poked = new AtomicBoolean();
  private final AtomicBoolean pokeMissed = new AtomicBoolean();
  private volatile BatchMeter meter = (ownRows, sealNanos) -> {};

  /**
   * @param ofApply how the apply stage waits
   */
  public CommitRing(int slots, WaitStrategy ofApply, ThreadFactory threads, FatalFailure failures) {
    wait = new LumpWait(ofApply);
    disruptor = new Disruptor<>(CommitSlot::new, slots, threads, ProducerType.MULTI, wait);
    disruptor.setDefaultExceptionHandler(failures);
    ring = disruptor.getRingBuffer();
  }

  /** Sets the meter for batches. */
  public void measureWith(BatchMeter newMeter) {
    meter = newMeter;
  }

  public void start(EventHandler<CommitSlot> apply, EventHandler<CommitSlot> seal) {
    disruptor
        .handleEventsWith(
            (slot, sequence, endOfBatch) -> {
              if (slot.entry == null) {
                poked.set(false);
              }
              apply.onEvent(slot, sequence, endOfBatch);
              if (endOfBatch) {
                wait.applied(sequence);
              }
            })
        .then(new LastStage(seal));
    disruptor.start();
  }

  /**
   * Releases each slot as soon as it is done, and wakes the apply thread if a poke found no free
   * slot.
   */
  private final class LastStage implements EventHandler<CommitSlot> {
    private final EventHandler<CommitSlot> seal;
    private Sequence done;

    LastStage(EventHandler<CommitSlot> seal) {
      this.seal = seal;
    }

    @Override
    public void setSequenceCallback(Sequence callback) {
      done = callback;
    }

    @Override
    public void onEvent(CommitSlot slot, long sequence, boolean endOfBatch) throws Exception {
      seal.onEvent(slot, sequence, endOfBatch);
      if (slot.isBatch()) {
        meter.sealed(slot.ownRows, System.nanoTime() - slot.appliedNanos);
      }
      // Volatile: if a thread finds no free slot after this check, this stage sees it.
      done.setVolatile(sequence);
      if (pokeMissed.compareAndSet(true, false)) {
        poke();
      }
    }
  }

  int slots() {
    return ring.getBufferSize();
  }

  /**
   * Publishes a settled entry, unless the ring is full.
   *
   * @param durableNanos when the entry reached this node's disk
   * @param settledNanos when it was settled here
   */
  boolean tryPublish(CommittedEntry entry, long durableNanos, long settledNanos) {
    return ring.tryPublishEvent(
        (slot, sequence) -> {
          slot.set(entry);
          slot.durableNanos = durableNanos;
          slot.settledNanos = settledNanos;
        });
  }

  /** See {@link Lumps.Ring#endLump}. */
  void endLump() {
    wait.lumpEnded(ring.getCursor());
  }

  /**
   * Makes the apply thread check for waiting reads. Even if the ring is full, that thread may be
   * idle, because slots are released by the last stage; that stage then wakes it.
   */
  public void poke() {
    while (poked.compareAndSet(false, true) && !ring.tryPublishEvent(this::fillWithPoke)) {
      poked.set(false);
      pokeMissed.set(true);
      if (!ring.hasAvailableCapacity(1) || !pokeMissed.compareAndSet(true, false)) {
        return;
      }
    }
  }

  /** A poke ends the lump, since only the seal frees its slot. */
  private void fillWithPoke(CommitSlot slot, long sequence) {
    slot.set(null);
    wait.lumpEnded(sequence);
  }

  /** Whether everything published has been applied and sealed. */
  public boolean isEmpty() {
    return ring.getMinimumGatingSequence() == ring.getCursor();
  }

  /** Stops each stage after its current batch; the ring must be empty to process everything. */
  @Override
  public void close() {
    disruptor.halt();
    wait.wakeSealer();
  }
}
