package io.tallystick.cluster.forward;

import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.ReturnPath;
import java.util.List;

/** Messages between a node that received a body and the leader. */
sealed interface ForwardMessage extends ForwarderCommand {
  /** Identifies a run of a node; chosen at random at its start. */
  long sender();

  /** Number of the body within that run, from 1. */
  long sequence();

  /**
   * A body to be submitted.
   *
   * @param address the sender's Akka address, for the response
   * @param history the history of the intended group
   * @param remainingMs time until its deadline
   * @param trace null in the plain layout, which gateways use
   */
  record Forward(
      long sender,
      long sequence,
      String address,
      long history,
      int remainingMs,
      Body body,
      Trace trace)
      implements ForwardMessage {
    /** In the plain layout. */
    Forward(long sender, long sequence, String address, long history, int remainingMs, Body body) {
      this(sender, sequence, address, history, remainingMs, body, null);
    }
  }

  /**
   * Where a body comes from. Its response then has the times of its stages.
   *
   * @param submitted when it was submitted on the sending node
   * @param returnPath null if the response must go to the sending node alone
   */
  record Trace(ClockReading submitted, ReturnPath returnPath) {}

  /** An intact body in a layout unknown to this node, which must be refused. */
  record Unreadable(long sender, long sequence, String address, String why)
      implements ForwardMessage {}

  /**
   * @param passedOn whether the outcome was also sent along the body's return path
   */
  record Answer(long sender, long sequence, Outcome outcome, boolean passedOn)
      implements ForwardMessage {
    Answer(long sender, long sequence, Outcome outcome) {
      this(sender, sequence, outcome, false);
    }
  }

  /** The error; its kind shows whether the body may have entered. */
  record Refusal(long sender, long sequence, TallystickException reason)
      implements ForwardMessage {}

  /**
   * Messages that travel together, at least one. Only a body that came in a bundle gets its
   * response in one; a gateway of 0.8 sends none.
   */
  record Bundle(List<ForwardMessage> messages) implements ForwardMessage {
    @Override
    public long sender() {
      return messages.get(0).sender();
    }

    @Override
    public long sequence() {
      return messages.get(0).sequence();
    }
  }
}
