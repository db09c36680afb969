package io.tallystick.load.driver;

import io.tallystick.base.process.Waiting;
import io.tallystick.load.http.PolledConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;

/**
 * Serves many connections with one thread. A thread per connection would cost two context switches
 * per request on the server's processors, unlike clients on other machines.
 */
final class WorkerLoop implements Runnable {
  /**
   * With many connections, the minimum interval between polls, so that each finds several
   * responses. The measured latencies include this delay.
   */
  private static final long GATHER_NANOS = TimeUnit.MICROSECONDS.toNanos(200);

  /** Minimum number of connections for that interval; fewer are served immediately. */
  private static final int GATHER_CONNECTIONS = 8;

  /** A selector waits whole milliseconds; shorter waits are short sleeps. */
  private static final long SELECT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(2);

  /** How often it checks for the end of the run and for silent nodes. */
  private static final long LOOK_MS = 100;

  /**
   * A thousand TLS handshakes side by side would take this thread longer than a server waits for
   * one, so that none would finish.
   */
  private static final int HANDSHAKES_MAX = 64;

  private static final int READ_BYTES = 256 * 1024;

  private final Routes routes;
  private final Interruption interruption;
  private final long[] heardNanos;
  private final SSLContext certificates;
  private final List<Worker> workers;
  private final long graceEndNanos;
  private final PriorityQueue<Worker> waiting =
      new PriorityQueue<>(Comparator.comparingLong(Worker::wakeNanos));
  private final Set<Worker> active = new HashSet<>();
  private final Queue<Worker> beforeHandshake = new ArrayDeque<>();
  private final List<Worker> inHandshake = new ArrayList<>();
  private volatile RuntimeException failure;

  /**
   * @param certificates for TLS; null for none
   * @param graceEndNanos when unanswered requests are given up
   */
  WorkerLoop(RunState state, SSLContext certificates, List<Worker> workers, long graceEndNanos) {
    this.routes = state.routes();
    this.interruption = state.interruption();
    this.heardNanos = new long[routes.size()];
    this.certificates = certificates;
    this.workers = workers;
    this.graceEndNanos = graceEndNanos;
  }

  /** Failure that ended the loop early, or null. */
  RuntimeException failure() {
    return failure;
  }

  @Override
  public void run() {
    try (Selector selector = Selector.open()) {
      ByteBuffer in = ByteBuffer.allocateDirect(READ_BYTES);
      for (Worker worker : workers) {
        URI server = routes.url(worker.node());
        if (worker.begin(new PolledConnection(server, certificates, selector, in, worker))) {
          active.add(worker);
          waiting.add(worker);
        }
      }
      long checkedNanos = System.nanoTime();
      Arrays.fill(heardNanos, checkedNanos);
      while (!active.isEmpty()
          && System.nanoTime() - graceEndNanos < 0
          && !interruption.isRequested()) {
        sendWhatIsDue();
        select(selector);
        if (routes.size() > 1 && Waiting.msSince(checkedNanos) >= LOOK_MS) {
          checkedNanos = System.nanoTime();
          leaveSilentNodes(checkedNanos);
        }
      }
      active.forEach(Worker::giveUp);
    } catch (IOException e) {
      failure = new UncheckedIOException("the selector failed", e);
    } catch (RuntimeException e) {
      failure = e;
    } finally {
      workers.forEach(Worker::close);
    }
  }

  private void leaveSilentNodes(long nowNanos) {
    for (Worker worker : active) {
      if (worker.leavesSilentNode(nowNanos, heardNanos[worker.node()])) {
        waiting.add(worker);
      }
    }
  }

  private void sendWhatIsDue() {
    long now = System.nanoTime();
    while (!waiting.isEmpty() && waiting.peek().wakeNanos() - now <= 0) {
      Worker worker = waiting.poll();
      if (worker.connection().needsHandshake()) {
        beforeHandshake.add(worker);
      } else {
        send(worker, now);
      }
    }
    inHandshake.removeIf(worker -> !worker.connection().isOpening());
    while (inHandshake.size() < HANDSHAKES_MAX && !beforeHandshake.isEmpty()) {
      inHandshake.add(beforeHandshake.peek());
      send(beforeHandshake.remove(), now);
    }
  }

  private void send(Worker worker, long nowNanos) {
    if (!worker.send(nowNanos)) {
      waiting.add(worker);
    }
  }

  private void select(Selector selector) throws IOException {
    long untilDue =
        waiting.isEmpty() ? Long.MAX_VALUE : waiting.peek().wakeNanos() - System.nanoTime();
    if (untilDue <= 0) {
      selector.selectNow(this::goOn);
      return;
    }
    boolean gathers = workers.size() >= GATHER_CONNECTIONS;
    boolean dueSoon = untilDue < SELECT_NANOS_MIN;
    if (gathers || dueSoon) {
      LockSupport.parkNanos(gathers ? GATHER_NANOS : Math.min(untilDue, GATHER_NANOS));
      if (selector.selectNow(this::goOn) > 0 || dueSoon) {
        return;
      }
    }
    selector.select(this::goOn, Math.min(LOOK_MS, TimeUnit.NANOSECONDS.toMillis(untilDue)));
  }

  private void goOn(SelectionKey key) {
    Worker worker = (Worker) key.attachment();
    if (key.isReadable()) {
      heardNanos[worker.node()] = System.nanoTime();
    }
    switch (worker.goOn()) {
      case WAITS_FOR_TIME -> waiting.add(worker);
      case OVER -> active.remove(worker);
      default -> {}
    }
  }
}
