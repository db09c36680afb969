package io.tallystick.pipeline.ingress;

import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.util.concurrent.CompletableFuture;

/**
 * A slot in the ingress ring: a body with its caller, or a tick that triggers an empty batch if one
 * is due.
 */
public final class IngressSlot {
  public Body body;
  CompletableFuture<Outcome> reply;
  long deadlineNanos;

  /** When the body entered the ring. */
  long enteredNanos;

  boolean isTick() {
    return body == null;
  }

  public void set(Body newBody, CompletableFuture<Outcome> newReply, long newDeadlineNanos) {
    this.body = newBody;
    this.reply = newReply;
    this.deadlineNanos = newDeadlineNanos;
  }

  void clear() {
    body = null;
    reply = null;
  }
}
