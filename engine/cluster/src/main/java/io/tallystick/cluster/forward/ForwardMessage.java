package io.tallystick.cluster.forward;

import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Body;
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
   */
  record Forward(
      long sender, long sequence, String address, long history, int remainingMs, Body body)
      implements ForwardMessage {}

  /** An intact body in a layout unknown to this node, which must be refused. */
  record Unreadable(long sender, long sequence, String address, String why)
      implements ForwardMessage {}

  record Answer(long sender, long sequence, Outcome outcome) implements ForwardMessage {}

  /** The error; its kind shows whether the body may have entered. */
  record Refusal(long sender, long sequence, TallystickException reason)
      implements ForwardMessage {}

  /**
   * Messages that travel together, at least one. Releases up to 0.5.0 cannot read it, so only a
   * body that came in a bundle gets its response in one.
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
