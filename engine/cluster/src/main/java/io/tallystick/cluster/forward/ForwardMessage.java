package io.tallystick.cluster.forward;

import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Outcome;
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
   * @param submitted when, on the sending node; null from a gateway of 0.8
   */
  record Forward(
      long sender,
      long sequence,
      String address,
      long history,
      int remainingMs,
      Body body,
      ClockReading submitted)
      implements ForwardMessage {
    /** As a gateway of 0.8 sends it. */
    Forward(long sender, long sequence, String address, long history, int remainingMs, Body body) {
      this(sender, sequence, address, history, remainingMs, body, null);
    }
  }

  /** An intact body in a layout unknown to this node, which must be refused. */
  record Unreadable(long sender, long sequence, String address, String why)
      implements ForwardMessage {}

  record Answer(long sender, long sequence, Outcome outcome) implements ForwardMessage {}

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
