package io.tallystick.load.driver;

import io.tallystick.api.status.StatusDocument;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** Prints one line per second during a run and collects the samples. */
final class Progress {
  private final PrintWriter out;
  private final boolean quiet;
  private final Window window;
  private final List<WorkerStats> workers;
  private long lagBytesMax;
  private long lagBatchesMax;

  Progress(PrintWriter out, boolean quiet, Window window, List<WorkerStats> workers) {
    this.out = out;
    this.quiet = quiet;
    this.window = window;
    this.workers = workers;
  }

  /** The second that has just ended, and the sample at its end. */
  void second(int second, Sample sample) {
    StatusDocument status = sample.status();
    if (status != null) {
      lagBytesMax = Math.max(lagBytesMax, status.journalLagBytes());
      lagBatchesMax = Math.max(lagBatchesMax, status.journalLagBatches());
    }
    if (quiet) {
      return;
    }
    long refused = refused(second);
    boolean warm = second < (window.steadyNanos() - window.startNanos()) / Window.NANOS_PER_SECOND;
    out.printf(
        Locale.ROOT,
        "%4d s %s %,12d transfers/s%s  p99 %s  %s%n",
        second + 1,
        warm ? "warm-up" : "steady ",
        settled(second),
        refused == 0 ? "" : String.format(Locale.ROOT, "  %,d refused", refused),
        sample.latency().count() == 0
            ? "not known"
            : String.format(Locale.ROOT, "%,.1f ms", Rounding.ms(sample.latency().p99Micros())),
        status == null ? "no status" : heights(status));
    out.flush();
  }

  private static String heights(StatusDocument status) {
    if (!status.journalOff() && status.follows()) {
      return String.format(
          Locale.ROOT,
          "batches: %,d settled, the leader writes the journal",
          status.settledHeight());
    }
    return status.journalOff()
        ? String.format(Locale.ROOT, "batches: %,d settled, no journal", status.settledHeight())
        : String.format(
            Locale.ROOT,
            "batches: %,d settled, %,d journalled, lag %,d (%.1f MiB)",
            status.settledHeight(),
            status.journalledHeight(),
            status.journalLagBatches(),
            status.journalLagBytes() / Rounding.MIB);
  }

  /** Transfers created in a second of the run, counted from 0. */
  long settled(int second) {
    return workers.stream().mapToLong(worker -> worker.createdInSecond(second)).sum();
  }

  /** Transfers refused in a second of the run. */
  long refused(int second) {
    return workers.stream().mapToLong(worker -> worker.refusedInSecond(second)).sum();
  }

  long lagBytesMax() {
    return lagBytesMax;
  }

  long lagBatchesMax() {
    return lagBatchesMax;
  }
}
