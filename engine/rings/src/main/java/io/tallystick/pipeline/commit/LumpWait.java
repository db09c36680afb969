package io.tallystick.pipeline.commit;

import com.lmax.disruptor.AlertException;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.TimeoutException;
import com.lmax.disruptor.WaitStrategy;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * How the commit ring's stages wait. The seal sleeps until one of the {@link Lumps} has ended and
 * has been applied. Thread-safe.
 */
final class LumpWait implements WaitStrategy {
  private final WaitStrategy ofApply;

  // Sequences of the ring.
  private final AtomicLong endedThrough = new AtomicLong(-1);
  private volatile long applied = -1;
  private volatile long nextToSeal;

  private volatile Thread sealer;

  LumpWait(WaitStrategy ofApply) {
    this.ofApply = ofApply;
  }

  @Override
  public long waitFor(long sequence, Sequence cursor, Sequence dependent, SequenceBarrier barrier)
      throws AlertException, InterruptedException, TimeoutException {
    // Disruptor makes the cursor the dependent of a ring's first stage.
    if (dependent == cursor) {
      return ofApply.waitFor(sequence, cursor, dependent, barrier);
    }
    sealer = Thread.currentThread();
    nextToSeal = sequence;
    while (!isDue()) {
      barrier.checkAlert();
      LockSupport.park(this);
    }
    return applied;
  }

  private boolean isDue() {
    return Math.min(applied, endedThrough.get()) >= nextToSeal;
  }

  /** Called by the apply thread. */
  void applied(long sequence) {
    applied = sequence;
    if (isDue()) {
      wakeSealer();
    }
  }

  void lumpEnded(long sequence) {
    endedThrough.accumulateAndGet(sequence, Math::max);
    if (applied >= sequence && isDue()) {
      wakeSealer();
    }
  }

  void wakeSealer() {
    LockSupport.unpark(sealer);
  }

  @Override
  public void signalAllWhenBlocking() {
    ofApply.signalAllWhenBlocking();
  }
}
