package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.load.common.ServerBuild;
import io.tallystick.load.common.ServerMetrics;
import io.tallystick.node.crypto.NativeCrypto;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** One run: starts, monitors and stops the connections, and returns the measurements. */
final class Run implements AutoCloseable {
  static final int TRANSFER_CODE = 1;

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
      StatusDocument statusBefore,
      StatusDocument statusAfter,
      long journalCatchUpMs,
      Histogram processorWaitMicros) {}

  /**
   * What a report adds to the measurements.
   *
   * @param server the server's build
   * @param fromMs when the measured part began, in milliseconds since 1970
   */
  record Context(
      long seed,
      ServerBuild server,
      ObjectNode stages,
      double longestPauseMs,
      long fromMs,
      boolean cutShort) {}

  private final DriverOptions options;
  private final Target target;
  private final Interruption interruption;
  private final int ledgerNumber;
  private final ServerMeter meter;
  private final ServerView view;
  private final PrintWriter progressOut;
  private final RequestSigner signer;
  private final AccountIds accountIds;

  /** Creates the ledger and the accounts, unless the options say that they exist. */
  Run(DriverOptions options, Target target, Interruption interruption, PrintWriter progressOut)
      throws IOException {
    this.options = options;
    this.target = target;
    this.interruption = interruption;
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

  /** Runs once, until the end of the measured time or an interruption. */
  RunReport report(long seed) {
    RunState state = RunState.of(target.urls(), interruption);
    ServerMetrics metrics = view.metrics();
    StatusDocument status = view.status();
    Window window = Window.of(System.nanoTime(), options.warmUpSeconds, options.seconds());
    long fromMs = System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(options.warmUpSeconds);
    StageWatch stages = new StageWatch(view::metrics, metrics, window, state);
    Connections connections = new Connections(options, target, window, state);
    Workload workload = new Workload(options, signer, accountIds, ledgerNumber, seed);
    List<Thread> threads = new ArrayList<>(connections.threads(workload, signer));
    threads.add(new Thread(stages, "stage-watch"));
    if (target.urls().size() > 1) {
      threads.add(new Thread(new RecoveryWatch(state, view::isReady, window), "recovery-watch"));
    }
    ProcessorWait processorWait = new ProcessorWait(window, interruption);
    threads.add(new Thread(processorWait, "processor-wait"));
    Measured measured = measure(window, connections, threads, status, processorWait);
    Context context =
        new Context(
            seed,
            ServerBuild.of(metrics),
            stages.stages(),
            state.pause().longestMs(),
            fromMs,
            interruption.isRequested());
    return new RunReport(options, target, measured, context);
  }

  private Measured measure(
      Window window,
      Connections connections,
      List<Thread> threads,
      StatusDocument statusBefore,
      ProcessorWait processorWait) {
    Progress progress = new Progress(progressOut, options.quiet, window, connections.stats());
    List<Sample> samples = new ArrayList<>();
    samples.add(new Sample(statusBefore, meter.read(), paused(statusBefore), SecondLatency.NONE));
    threads.forEach(Thread::start);
    watch(window, connections, progress, samples, options.warmUpSeconds);
    ServerMeter.Reading before = meter.read();
    MachineUse useBefore = MachineUse.read(meter.server());
    boolean whole = watch(window, connections, progress, samples, window.seconds());
    Sample last = samples.get(samples.size() - 1);
    ServerMeter.Reading after = whole ? meter.read() : last.use();
    MachineUse useAfter = MachineUse.read(meter.server());
    StatusDocument statusAfter = whole ? view.status() : last.status();
    Threads.join(threads.toArray(new Thread[0]));
    boolean cut = interruption.isRequested();
    Window ran = cut ? window.until(interruption.atNanos()) : window;
    return new Measured(
        ran,
        connections.finish(ran),
        progress,
        samples,
        before,
        after,
        useBefore,
        useAfter,
        statusBefore,
        statusAfter == null && !cut ? view.status() : statusAfter,
        cut ? -1 : view.awaitJournal(options.drainSeconds, interruption),
        processorWait.micros());
  }

  /** Samples the server each second, up to a second of the run. False after an interruption. */
  private boolean watch(
      Window window, Connections connections, Progress progress, List<Sample> samples, int to) {
    for (int second = samples.size() - 1; second < to; second++) {
      if (!interruption.sleepUntil(window.startNanos() + (second + 1) * Window.NANOS_PER_SECOND)) {
        return false;
      }
      connections.rethrow();
      // Before querying the server, since a missing response takes most of the next second.
      SecondLatency latency = connections.nextSecond();
      ServerMeter.Reading use = meter.read();
      StatusDocument status = view.status();
      Sample sample = new Sample(status, use, paused(status), latency);
      samples.add(sample);
      progress.second(second, sample);
    }
    return true;
  }

  @Override
  public void close() {
    view.close();
  }

  /** No retry if the status is missing: the next second follows. */
  private OptionalDouble paused(StatusDocument status) {
    return status == null ? OptionalDouble.empty() : view.pausedSeconds();
  }
}
