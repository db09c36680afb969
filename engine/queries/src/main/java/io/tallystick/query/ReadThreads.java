package io.tallystick.query;

import io.tallystick.base.DaemonThreads;
import io.tallystick.pipeline.error.RingError;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A few threads for reading records from files. The queue is limited; beyond it callers get 503.
 */
final class ReadThreads implements AutoCloseable {
  private static final int THREADS = 2;
  private static final int WAITING_MAX = 1_000;
  private static final long RETRY_AFTER_MS = 1_000;

  /** Each takes about 0.2 s, so the last in the queue still meets the default deadline. */
  private static final int SCANS_WAITING_MAX = 32;

  private final ThreadPoolExecutor reads = pool(THREADS, WAITING_MAX, "record-reads");

  /** One thread of their own: scans neither delay short reads nor take more than one core. */
  private final ThreadPoolExecutor scans = pool(1, SCANS_WAITING_MAX, "record-scans");

  private static ThreadPoolExecutor pool(int threads, int waitingMax, String name) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            30,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(waitingMax),
            DaemonThreads.numbered(name));
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  void execute(Runnable work) {
    execute(reads, work);
  }

  void scan(Runnable work) {
    execute(scans, work);
  }

  private static void execute(ThreadPoolExecutor pool, Runnable work) {
    try {
      pool.execute(work);
    } catch (RejectedExecutionException full) {
      throw RingError.READS_QUEUE_FULL.retry(
          "too many reads are waiting; slow down", RETRY_AFTER_MS);
    }
  }

  @Override
  public void close() {
    reads.shutdownNow();
    scans.shutdownNow();
  }
}
