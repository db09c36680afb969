package io.tallystick.account;

import io.tallystick.protocol.Id;

/**
 * The actors of the accounts that are not guarded: {@code LeaderShards} reaches them in a cluster,
 * and {@code LocalAccounts} on a single node.
 */
@FunctionalInterface
public interface OrdinaryActors {
  /**
   * Passes a single transfer to the actor of the account that it debits. The result arrives at the
   * transfer's reply.
   *
   * <p>Called on the thread that submits the transfer, or on Akka's default dispatcher if the
   * account had to be looked up first. An actor on this node may run on the same thread, and
   * nothing blocks. It is called once for each attempt, and a retry is a new attempt with the same
   * id.
   */
  void deliver(Id account, AccountCommand.Submit transfer);
}
