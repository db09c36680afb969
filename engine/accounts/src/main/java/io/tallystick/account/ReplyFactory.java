package io.tallystick.account;

/** Creates replies that the actor of a guarded account can reach from the node on which it runs. */
@FunctionalInterface
public interface ReplyFactory {
  /**
   * Called once for each request, just before {@link GuardedActors#deliver} and on the same thread.
   * Never blocks: if too many requests are waiting, the reply has already failed.
   */
  FutureReply create();
}
