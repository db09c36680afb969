package io.tallystick.load.micro;

import com.lmax.disruptor.BlockingWaitStrategy;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.dsl.Disruptor;
import com.lmax.disruptor.dsl.ProducerType;
import com.lmax.disruptor.util.DaemonThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** The handler of a ring that waits as the ingress ring does. Times are per slot. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RingBenchmark {
  private static final int SLOTS = 1_024;

  /** A slot of the ring; a number represents the body. */
  private static final class Slot {
    private long value;
  }

  private final AtomicLong handled = new AtomicLong();
  private Disruptor<Slot> disruptor;
  private RingBuffer<Slot> ring;

  @Setup
  public void open() {
    disruptor =
        new Disruptor<>(
            Slot::new,
            SLOTS,
            DaemonThreadFactory.INSTANCE,
            ProducerType.MULTI,
            new BlockingWaitStrategy());
    disruptor.handleEventsWith((slot, sequence, endOfBatch) -> handled.setRelease(slot.value + 1));
    ring = disruptor.start();
  }

  /** Time per slot of a full ring: the handler processes many slots at once. */
  @Benchmark
  public void keepFull() {
    long sequence = ring.next();
    ring.get(sequence).value = sequence;
    ring.publish(sequence);
  }

  /** Latency from the publisher to the handler, which was asleep. */
  @Benchmark
  public void wakeAndPassOn() {
    long sequence = ring.next();
    ring.get(sequence).value = sequence;
    ring.publish(sequence);
    while (handled.getAcquire() != sequence + 1) {
      Thread.onSpinWait();
    }
  }

  @TearDown
  public void close() {
    disruptor.halt();
  }
}
