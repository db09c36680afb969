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
  private String failure = "";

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
