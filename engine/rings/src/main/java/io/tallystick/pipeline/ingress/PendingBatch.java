package io.tallystick.pipeline.ingress;

import io.tallystick.settlement.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The callers of a proposed batch, in the order of its bodies. */
public final class PendingBatch {
  /**
   * The caller of one body.
   *
   * @param enteredNanos when the body entered the ingress ring
   */
  public record Caller(
      int rows, boolean balances, long enteredNanos, CompletableFuture<Outcome> reply) {}

  private final List<Caller> callers = new ArrayList<>();
  private int rows;
  private long term;
  private long timestamp;
  private long departedNanos;

  public void add(Caller caller) {
    callers.add(caller);
    rows += caller.rows();
  }

  void stamp(long ofTerm, long ofTimestamp) {
    this.term = ofTerm;
    this.timestamp = ofTimestamp;
  }

  void departed(long nowNanos) {
    departedNanos = nowNanos;
  }

  /** When it was proposed. */
  public long departedNanos() {
    return departedNanos;
  }

  public List<Caller> callers() {
    return callers;
  }

  /** Number of rows in all its bodies. */
  public int rows() {
    return rows;
  }

  /** Whether this is the batch with this term and timestamp, which identify it. */
  boolean is(long ofTerm, long ofTimestamp) {
    return term == ofTerm && timestamp == ofTimestamp;
  }

  public long term() {
    return term;
  }

  long timestamp() {
    return timestamp;
  }

  void fail(RuntimeException problem) {
    for (Caller caller : callers) {
      caller.reply().completeExceptionally(problem);
    }
  }
}
