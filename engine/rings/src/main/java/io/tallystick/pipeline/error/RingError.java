package io.tallystick.pipeline.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.TOO_MANY;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors of the ingress and commit rings. */
public enum RingError implements ErrorCode {
  BODY_KIND_UNKNOWN(
      DAMAGED, "The ordering log contains a request of a kind that this node does not know."),
  CLOCK_DIFFERS(
      UNAVAILABLE,
      "This node's clock is over 5 s from those of a majority. Use another node, and correct [the"
          + " clock](../operate/cluster.md#clocks)."),
  CLOCK_JUMPED(
      UNAVAILABLE,
      "The clock of a single node, or of a majority, jumped forward. Correct it, or restart those"
          + " nodes to accept their time."),
  COMMIT_FEEDER_FAILED(INTERNAL, "The node could not read settled entries from its ordering log."),
  LEDGER_HEAP_FULL(
      UNAVAILABLE,
      "New accounts, or at a start the existing ones, do not fit in memory. Give all nodes [a"
          + " larger heap](../operate/sizing.md#memory)."),
  NODE_FAILED(
      UNAVAILABLE,
      "The node is stopping after a fatal error. See the last ERROR line and the [exit"
          + " code](exit-codes.md#nodes)."),
  PROPOSE_FAILED(INTERNAL, "The ordering log unexpectedly refused a proposed batch."),
  QUEUE_FULL(
      TOO_MANY,
      "Too many requests are waiting to be batched. Send more rows in each request, slow down, or"
          + " raise [the limit](settings.md)."),
  READS_QUEUE_FULL(UNAVAILABLE, "Too many reads are waiting. Slow down, or narrow the queries."),
  REPLAY_DIFFERS(
      DAMAGED,
      "Replaying the ordering log produced a batch whose hash differs from the stored one."),
  STARTING(
      UNAVAILABLE,
      "The node is still starting and has no leader yet. This usually lasts seconds; otherwise"
          + " see the process log.");

  private final ErrorKind kind;
  private final String meaning;

  RingError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
