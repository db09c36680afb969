package io.tallystick.cluster.forward;

import io.tallystick.cluster.forward.LeaderView.Leader;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.concurrent.CompletableFuture;

/** Messages to the forwarding actor, from this node and from others. */
sealed interface ForwarderCommand permits ForwardMessage, ForwarderCommand.Own {
  /** Messages from this node. */
  sealed interface Own extends ForwarderCommand {}

  record Send(
      Body body,
      long submittedNanos,
      long deadlineNanos,
      Leader leader,
      akka.actor.Address address,
      CompletableFuture<Outcome> reply)
      implements Own {}

  /** Check for bodies that must be given up. */
  enum Signal implements Own {
    LOOK,
    STOP
  }
}
