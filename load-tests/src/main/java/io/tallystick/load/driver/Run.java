package io.tallystick.load.driver;

import io.tallystick.load.process.Sleep;
import io.tallystick.node.crypto.NativeCrypto;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/** One run: starts, monitors and stops the connections, and returns the measurements. */
final class Run implements AutoCloseable {
  static final int TRANSFER_CODE = 1;

  /** Processors per connection thread: most are left to the server. */
  private static final int PROCESSORS_PER_THREAD = 2;

  /** Measurements of a run. */
  record Measured(
      Window window,
      List<WorkerStats> workers,
      Progress progress,
      List<Sample> samples,
      ServerMeter.Reading before,
      ServerMeter.Reading after,
      MachineUse useBefore,
      MachineUse useAfter,
      NodeStatus statusBefore,
      NodeStatus statusAfter,
      long journalCatchUpMs,
      Histogram processorWaitMicros) {}

  private final DriverOptions options;
  private final Target target;
  private final int ledgerNumber;
  private final ServerMeter meter;
  private final ServerView view;
  private final PrintWriter progressOut;
  private final RequestSigner signer;
  private final AccountIds accountIds;

  /** Creates the ledger and the accounts, unless the options say that they exist. */
  Run(DriverOptions options, Target target, PrintWriter progressOut) throws IOException {
    this.options = options;
    this.target = target;
    this.signer = target.key() == null ? null : signer(KeyFile.read(target.key()));
    this.ledgerNumber = Setup.prepare(options, target, signer, progressOut);
    this.meter = new ServerMeter(target);
    this.view = new ServerView(target, signer);
    this.progressOut = progressOut;
    accountIds =
        AccountIds.of(options.participant, options.scenario.firstAccount(), options.accounts());
  }

  /** The driver's own signatures must cost little; the Java client signs as in an application. */
  private RequestSigner signer(SigningKey key) {
    return options.scenario.usesClient() ? new RequestSigner(key) : NativeCrypto.get().signer(key);
  }

  /** Runs once and reports. */
  RunReport report(long seed) {
    return new RunReport(options, target, seed, run(seed));
  }

  @Override
  public void close() {
    view.close();
  }

  Measured run(long seed) {
    NodeStatus statusBefore = view.status();
    Window window = Window.of(System.nanoTime(), options.warmUpSeconds, options.seconds());
    List<WorkerStats> stats = new ArrayList<>();
    AtomicLong nextIndex = new AtomicLong();
    SecondLatency.Gathering latencies = new SecondLatency.Gathering();
    Workload workload = new Workload(options, signer, accountIds, ledgerNumber, seed);
    Routes routes = new Routes(target.urls());
    List<WorkerLoop> loops = loops(workload, routes, window, nextIndex, latencies, stats);
    List<Thread> threads = new ArrayList<>();
    for (WorkerLoop loop : loops) {
      threads.add(new Thread(loop, "connections-" + threads.size()));
    }
    if (options.scenario.usesClient()) {
      stats.add(new WorkerStats(window, false, latencies));
      ClientLoop calls =
          new ClientLoop(options, target, signer, workload.rows(0), window, stats.get(0));
      threads.add(new Thread(calls, "calls"));
    } else if (routes.size() > 1) {
      Runnable watch =
          new RecoveryWatch(routes, view::isReady, () -> window.over(System.nanoTime()));
      threads.add(new Thread(watch, "recovery-watch"));
    }
    ProcessorWait processorWait = new ProcessorWait(window);
    threads.add(new Thread(processorWait, "processor-wait"));
    Progress progress = new Progress(progressOut, options.quiet, window, stats);
    List<Sample> samples = new ArrayList<>();
    samples.add(new Sample(statusBefore, meter.read(), paused(statusBefore), SecondLatency.NONE));
    threads.forEach(Thread::start);
    watch(window, loops, latencies, progress, samples, 0, options.warmUpSeconds);
    ServerMeter.Reading before = meter.read();
    MachineUse useBefore = MachineUse.read(meter.server());
    watch(window, loops, latencies, progress, samples, options.warmUpSeconds, window.seconds());
    ServerMeter.Reading after = meter.read();
    MachineUse useAfter = MachineUse.read(meter.server());
    NodeStatus statusAfter = view.status();
    Threads.join(threads.toArray(new Thread[0]));
    rethrow(loops);
    if (options.open()) {
      stats.add(neverSent(window, nextIndex.get(), graceEndNanos(window)));
    }
    return new Measured(
        window,
        stats,
        progress,
        samples,
        before,
        after,
        useBefore,
        useAfter,
        statusBefore,
        statusAfter == null ? view.status() : statusAfter,
        view.awaitJournal(options.drainSeconds),
        processorWait.micros());
  }

  /** Statistics of the scheduled requests that no connection sent. */
  private WorkerStats neverSent(Window window, long firstIndex, long givenUpNanos) {
    WorkerStats stats = new WorkerStats(window, true, new SecondLatency.Gathering());
    int readPercent = options.scenario.readPercent();
    NeverSent.count(schedule(window), firstIndex, givenUpNanos, readPercent, stats);
    return stats;
  }

  /** Divides the connections among threads, and adds each thread's statistics to {@code stats}. */
  private List<WorkerLoop> loops(
      Workload workload,
      Routes routes,
      Window window,
      AtomicLong nextIndex,
      SecondLatency.Gathering latencies,
      List<WorkerStats> stats) {
    int connections = options.scenario.usesClient() ? 0 : options.connections();
    int processors = Runtime.getRuntime().availableProcessors();
    int threads = Math.min(Math.max(1, processors / PROCESSORS_PER_THREAD), connections);
    List<WorkerLoop> loops = new ArrayList<>();
    for (int thread = 0; thread < threads; thread++) {
      // One per thread: it takes 0.5 MB, and there may be 1,000 connections.
      WorkerStats measured = new WorkerStats(window, options.open(), latencies);
      stats.add(measured);
      List<Worker> workers = new ArrayList<>();
      for (int i = thread; i < connections; i += threads) {
        RequestWriter requests = workload.requests(i, routes.url(routes.home(i)));
        workers.add(new Worker(pacing(window, nextIndex), requests, measured, routes, i));
      }
      loops.add(new WorkerLoop(routes, target.certificates(), workers, graceEndNanos(window)));
    }
    return loops;
  }

  private long graceEndNanos(Window window) {
    return window.endNanos() + options.graceSeconds * Window.NANOS_PER_SECOND;
  }

  private static void rethrow(List<WorkerLoop> loops) {
    for (WorkerLoop loop : loops) {
      if (loop.failure() != null) {
        throw loop.failure();
      }
    }
  }

  private Pacing pacing(Window window, AtomicLong nextIndex) {
    if (!options.open()) {
      return Pacing.closed(window, System::nanoTime);
    }
    return Pacing.open(schedule(window), nextIndex);
  }

  private OpenSchedule schedule(Window window) {
    return new OpenSchedule(window.startNanos(), window.endNanos(), options.requestsPerSecond());
  }

  /** Samples the server each second for part of the run. */
  private void watch(
      Window window,
      List<WorkerLoop> loops,
      SecondLatency.Gathering latencies,
      Progress progress,
      List<Sample> samples,
      int from,
      int to) {
    for (int second = from; second < to; second++) {
      long endNanos = window.startNanos() + (second + 1) * Window.NANOS_PER_SECOND;
      Sleep.until(Math.min(endNanos - window.endNanos(), 0) + window.endNanos());
      rethrow(loops);
      // Before querying the server, since a missing response takes most of the next second.
      SecondLatency latency = latencies.next();
      ServerMeter.Reading use = meter.read();
      NodeStatus status = view.status();
      Sample sample = new Sample(status, use, paused(status), latency);
      samples.add(sample);
      progress.second(second, sample);
    }
  }

  /** No retry if the status is missing: the next second follows. */
  private OptionalDouble paused(NodeStatus status) {
    return status == null ? OptionalDouble.empty() : view.pausedSeconds();
  }
}
