package io.tallystick.gatling.measure;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SynchronizedHistogram;

/** A run's measurements, by request name. Thread-safe. */
public final class Measurements {
  private static final double MS_PER_SECOND = 1_000;
  private static final int DIGITS = 3;

  private final ResponseTimes all = new ResponseTimes();
  private final ConcurrentMap<String, ResponseTimes> byRequest = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, LongAdder> refusals = new ConcurrentHashMap<>();
  private final Histogram fine = new SynchronizedHistogram(DIGITS);
  private final LongAdder transfers = new LongAdder();
  private final AtomicLong firstSentMs = new AtomicLong(Long.MAX_VALUE);
  private final AtomicLong lastDoneMs = new AtomicLong(Long.MIN_VALUE);

  /**
   * Counts a successful request.
   *
   * @param sentMs when it was sent, milliseconds since 1970
   * @param responseMs time until the response was complete
   * @param micros the same in microseconds, for comparisons with a baseline
   * @param settled number of transfers that it settled; 0 for a read
   */
  public void succeeded(String request, long sentMs, int responseMs, long micros, int settled) {
    fine.recordValue(Math.max(0, micros));
    all.add(responseMs);
    byRequest.computeIfAbsent(request, name -> new ResponseTimes()).add(responseMs);
    transfers.add(settled);
    lasted(sentMs, sentMs + responseMs);
  }

  /** Counts a wait other than for a response, such as for an event of a stream. */
  public void waited(String name, int ms) {
    byRequest.computeIfAbsent(name, key -> new ResponseTimes()).add(ms);
  }

  /**
   * Counts a request that failed.
   *
   * @param code the ledger's error code, or a description if there is none
   */
  public void failed(long sentMs, long doneMs, String code) {
    refusals.computeIfAbsent(code, name -> new LongAdder()).increment();
    lasted(sentMs, doneMs);
  }

  private void lasted(long fromMs, long toMs) {
    firstSentMs.accumulateAndGet(fromMs, Math::min);
    lastDoneMs.accumulateAndGet(toMs, Math::max);
  }

  /** Response times of all successful requests. */
  public ResponseTimes responseTimes() {
    return all;
  }

  /** A copy of the same in microseconds, to three digits. */
  public Histogram responseMicros() {
    return fine.copy();
  }

  /** Response times of the successful requests of one name. */
  public ResponseTimes responseTimes(String request) {
    return byRequest.getOrDefault(request, new ResponseTimes());
  }

  /** Successful requests by name. */
  public Map<String, Long> successes() {
    Map<String, Long> counts = new TreeMap<>();
    byRequest.forEach((request, times) -> counts.put(request, times.count()));
    return counts;
  }

  /** Failed requests by error code. */
  public Map<String, Long> refusals() {
    Map<String, Long> sums = new TreeMap<>();
    refusals.forEach((code, count) -> sums.put(code, count.sum()));
    return sums;
  }

  /** Transfers settled each second, from the first request to the last answer. */
  public double transfersPerSecond() {
    long ms = lastDoneMs.get() - firstSentMs.get();
    return ms <= 0 ? 0 : transfers.sum() * MS_PER_SECOND / ms;
  }
}
