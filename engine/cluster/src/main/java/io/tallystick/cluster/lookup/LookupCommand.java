package io.tallystick.cluster.lookup;

import io.tallystick.cluster.lookup.LookupMessage.Found;
import java.util.concurrent.CompletableFuture;

/** Messages to the asking and the answering actor, from this node and from others. */
sealed interface LookupCommand permits LookupMessage, LookupCommand.Own {
  /** Messages from this node. */
  sealed interface Own extends LookupCommand {}

  record Put(Question question, CompletableFuture<Found> reply) implements Own {}

  /** Check for questions that must be given up. */
  enum Signal implements Own {
    LOOK,
    STOP
  }
}
