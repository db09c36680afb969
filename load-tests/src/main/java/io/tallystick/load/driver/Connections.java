package io.tallystick.load.driver;

import io.tallystick.protocol.signature.RequestSigner;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** The connections of one run, or the calls of its Java clients, divided among threads. */
final class Connections {
  /** Processors per connection thread: most are left to the server. */
  private static final int PROCESSORS_PER_THREAD = 2;

  private final DriverOptions options;
  private final Target target;
  private final Window window;
  private final RunState state;
  private final AtomicLong nextIndex = new AtomicLong();
  private final SecondLatency.Gathering latencies = new SecondLatency.Gathering();
  private final List<WorkerStats> stats = new ArrayList<>();
  private final List<WorkerLoop> loops = new ArrayList<>();

  Connections(DriverOptions options, Target target, Window window, RunState state) {
    this.options = options;
    this.target = target;
    this.window = window;
    this.state = state;
  }

  /**
   * Creates the threads, without starting them.
   *
   * @param signer null for unsigned requests
   */
  List<Thread> threads(Workload workload, RequestSigner signer) {
    if (options.scenario.usesClient()) {
      ClientLoop calls =
          new ClientLoop(options, target, signer, workload.rows(0), window, newStats(), state);
      return List.of(new Thread(calls, "calls"));
    }
    int processors = Runtime.getRuntime().availableProcessors();
    int count = Math.min(Math.max(1, processors / PROCESSORS_PER_THREAD), options.connections());
    Routes routes = state.routes();
    List<Thread> threads = new ArrayList<>();
    for (int thread = 0; thread < count; thread++) {
      WorkerStats measured = newStats();
      List<Worker> workers = new ArrayList<>();
      for (int i = thread; i < options.connections(); i += count) {
        RequestWriter requests = workload.requests(i, routes.url(routes.home(i)));
        workers.add(new Worker(pacing(), requests, measured, state, i));
      }
      WorkerLoop loop = new WorkerLoop(state, target.certificates(), workers, graceEndNanos());
      loops.add(loop);
      threads.add(new Thread(loop, "connections-" + thread));
    }
    return threads;
  }

  /** One per thread: it takes 0.5 MB, and there may be 1,000 connections. */
  private WorkerStats newStats() {
    WorkerStats measured = new WorkerStats(window, options.open(), latencies);
    stats.add(measured);
    return measured;
  }

  private long graceEndNanos() {
    return window.endNanos() + options.graceSeconds * Window.NANOS_PER_SECOND;
  }

  private Pacing pacing() {
    return options.open()
        ? Pacing.open(schedule(window), nextIndex)
        : Pacing.closed(window, System::nanoTime);
  }

  private OpenSchedule schedule(Window of) {
    return new OpenSchedule(of.startNanos(), of.endNanos(), options.requestsPerSecond());
  }

  /** Of each thread; while they run, only the counts by second may be read. */
  List<WorkerStats> stats() {
    return List.copyOf(stats);
  }

  /** The latencies since the previous call. */
  SecondLatency nextSecond() {
    return latencies.next();
  }

  /** Throws the failure that has ended a thread, if there is one. */
  void rethrow() {
    for (WorkerLoop loop : loops) {
      if (loop.failure() != null) {
        throw loop.failure();
      }
    }
  }

  /**
   * The statistics after all threads have ended, with the scheduled requests that none sent.
   *
   * @param ran the window, or its part before an interruption
   */
  List<WorkerStats> finish(Window ran) {
    rethrow();
    if (options.open()) {
      Interruption interruption = state.interruption();
      long givenUpNanos = interruption.isRequested() ? interruption.atNanos() : graceEndNanos();
      int readPercent = options.scenario.readPercent();
      NeverSent.count(schedule(ran), nextIndex.get(), givenUpNanos, readPercent, newStats());
    }
    return stats();
  }
}
