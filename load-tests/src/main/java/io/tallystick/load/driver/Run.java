package io.tallystick.load.driver;

import io.tallystick.load.http.RequestHead;
import io.tallystick.load.process.Sleep;
import io.tallystick.load.wire.SplitMix64;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/** One run: starts, monitors and stops the connections, and returns the measurements. */
final class Run {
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
  private final int ledgerNumber;
  private final ServerMeter meter;
  private final ServerView view;
  private final PrintWriter progressOut;
  private final RequestSigner signer;
  private final AccountIds accountIds;

  /**
   * @param signer signs every request; null for none
   */
  Run(
      DriverOptions options,
      RequestSigner signer,
      int ledgerNumber,
      ServerMeter meter,
      ServerView view,
      PrintWriter progressOut) {
    this.options = options;
    this.signer = signer;
    this.ledgerNumber = ledgerNumber;
    this.meter = meter;
    this.view = view;
    this.progressOut = progressOut;
    accountIds =
        AccountIds.of(options.participant, options.scenario.firstAccount(), options.accounts());
  }

  Measured run(long seed) {
    NodeStatus statusBefore = view.status();
    Window window = Window.of(System.nanoTime(), options.warmUpSeconds, options.seconds());
    List<WorkerStats> stats = new ArrayList<>();
    AtomicLong nextIndex = new AtomicLong();
    SecondLatency.Gathering latencies = new SecondLatency.Gathering();
    long graceEndNanos = window.endNanos() + options.graceSeconds * Window.NANOS_PER_SECOND;
    List<WorkerLoop> loops = new ArrayList<>();
    for (List<RequestWriter> requests : requestsOfThreads(seed)) {
      // One per thread: it takes 0.5 MB, and there may be 1,000 connections.
      WorkerStats measured = new WorkerStats(window, options.open(), latencies);
      stats.add(measured);
      loops.add(
          new WorkerLoop(
              options.url,
              options.certificates(),
              requests.stream()
                  .map(one -> new Worker(pacing(window, nextIndex), one, measured))
                  .toList(),
              graceEndNanos));
    }
    List<Thread> threads = new ArrayList<>();
    for (WorkerLoop loop : loops) {
      threads.add(new Thread(loop, "connections-" + threads.size()));
    }
    if (options.scenario.usesClient()) {
      stats.add(new WorkerStats(window, false, latencies));
      RowSource rows = rowSource(seed, 0, new AtomicLong(1));
      threads.add(new Thread(new ClientLoop(options, signer, rows, window, stats.get(0)), "calls"));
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
      stats.add(neverSent(window, nextIndex.get(), graceEndNanos));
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

  /** Request writers of all connections, grouped by the thread that serves them. */
  private List<List<RequestWriter>> requestsOfThreads(long seed) {
    AtomicLong nextOrderedId = new AtomicLong(1);
    int connections = options.scenario.usesClient() ? 0 : options.connections();
    int processors = Runtime.getRuntime().availableProcessors();
    int threads = Math.min(Math.max(1, processors / PROCESSORS_PER_THREAD), connections);
    List<List<RequestWriter>> all = new ArrayList<>();
    for (int thread = 0; thread < threads; thread++) {
      all.add(new ArrayList<>());
      for (int i = thread; i < connections; i += threads) {
        all.get(thread).add(requests(seed, i, nextOrderedId));
      }
    }
    return all;
  }

  private static void rethrow(List<WorkerLoop> loops) {
    for (WorkerLoop loop : loops) {
      if (loop.failure() != null) {
        throw loop.failure();
      }
    }
  }

  private AccountDraw accountDraw(long seed) {
    Scenario scenario = options.scenario;
    return AccountDraw.of(
        scenario.firstAccount(), options.accounts(), scenario.zipfExponent(), seed);
  }

  private RowSource rowSource(long seed, int index, AtomicLong nextOrderedId) {
    long own = SplitMix64.derive(seed, index);
    IdSource ids =
        options.ids == DriverOptions.Ids.ordered
            ? IdSource.ordered(SplitMix64.derive(seed, -1) >>> 1, nextOrderedId)
            : IdSource.random(SplitMix64.derive(own, 1));
    int rows = options.rows();
    Scenario scenario = options.scenario;
    RowSource source =
        new UniformRows(
            ids, SplitMix64.derive(own, 2), scenario.firstAccount(), options.accounts());
    source =
        scenario.zipfExponent() == 0
            ? source
            : new DrawnRows(source, accountDraw(SplitMix64.derive(own, 3)));
    return switch (scenario.shape()) {
      case SINGLE_PHASE -> source;
      case TWO_PHASE -> new TwoPhaseRows(source, rows);
      case ESCROW ->
          new EscrowRows(
              new TwoPhaseRows(source, rows), scenario.chainRows(), scenario.firstAccount());
      case LINKED -> new LinkedRows(source, scenario.chainRows());
    };
  }

  private RequestWriter requests(long seed, int index, AtomicLong nextOrderedId) {
    long own = SplitMix64.derive(seed, index);
    Scenario scenario = options.scenario;
    RowSource source = rowSource(seed, index, nextOrderedId);
    int rows = options.rows();
    RequestWriter writes =
        scenario.encoding() == Scenario.Encoding.BINARY
            ? new BinaryRequests(options.url, source, accountIds, rows, ledgerNumber, TRANSFER_CODE)
            : new JsonRequests(options.url, source, rows, options.ledger, TRANSFER_CODE);
    if (signer != null) {
      return new SignedRequests(writes, signer, RequestHead.PATH);
    }
    return scenario.reads()
        ? new MixedRequests(
            writes,
            options.url,
            scenario.readPercent(),
            accountDraw(SplitMix64.derive(own, 5)),
            SplitMix64.derive(own, 4))
        : writes;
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
