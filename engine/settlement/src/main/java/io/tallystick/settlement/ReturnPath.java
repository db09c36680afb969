package io.tallystick.settlement;

/**
 * Where the caller of a transfer waits, if another node received the request. With it the leader
 * can respond to that node directly, instead of through the node that submits the transfer.
 */
public final class ReturnPath {
  private final long run;
  private final long sequence;
  private volatile boolean taken;

  /**
   * @param run identifies the current run of the node that received the request; never 0
   * @param sequence identifies the request on that node
   */
  public ReturnPath(long run, long sequence) {
    this.run = run;
    this.sequence = sequence;
  }

  public long run() {
    return run;
  }

  public long sequence() {
    return sequence;
  }

  /** Called before the submission completes. */
  public void markTaken() {
    taken = true;
  }

  /** Whether the leader has sent the outcome along this path. It may still have been lost. */
  public boolean isTaken() {
    return taken;
  }
}
