package io.tallystick.program.cli;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * A server's repeated work. After a failure, the next round retries; the same failure in a row is
 * reported once.
 */
public final class Attempts implements Runnable {
  private final Work work;
  private final Consumer<String> failed;
  private final boolean isPart;
  private volatile String failure = "";

  public Attempts(Work work, Consumer<String> failed) {
    this(work, failed, false);
  }

  private Attempts(Work work, Consumer<String> failed, boolean isPart) {
    this.work = work;
    this.failed = failed;
    this.isPart = isPart;
  }

  /**
   * One part of a server's work. Its failure does not stop the other parts, but an outage of the
   * ledger is passed on, since it stops them all.
   */
  public static Attempts part(Work work, Consumer<String> failed) {
    return new Attempts(work, failed, true);
  }

  /** Work whose failures are logged, and show in the metrics while they last. */
  public static Attempts of(Work work, ServerLog log) {
    return new Attempts(work, log::failure).watchedBy(log);
  }

  /**
   * {@linkplain #part(Work, Consumer) A part} whose failures are logged and show in the metrics.
   */
  public static Attempts part(Work work, ServerLog log) {
    return part(work, log::failure).watchedBy(log);
  }

  private Attempts watchedBy(ServerLog log) {
    log.counts().watch(this);
    return this;
  }

  void clearFailure() {
    failure = "";
  }

  boolean isFailing() {
    return !failure.isEmpty();
  }

  /** One round. */
  public interface Work {
    void run() throws IOException;
  }

  @Override
  public void run() {
    try {
      work.run();
      failure = "";
    } catch (IOException | RuntimeException e) {
      if (isPart && Failures.isOutage(e)) {
        throw (RuntimeException) e;
      }
      report(Failures.line(e));
    }
  }

  private void report(String reason) {
    if (!reason.equals(failure)) {
      failed.accept(reason);
    }
    failure = reason;
  }
}
