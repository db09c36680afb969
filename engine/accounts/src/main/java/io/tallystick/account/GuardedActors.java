package io.tallystick.account;

import io.tallystick.protocol.Id;

/**
 * The actors of the guarded accounts: {@code GuardedRouter} reaches them in a cluster, and {@code
 * LocalAccounts} on a single node.
 */
@FunctionalInterface
public interface GuardedActors {
  /**
   * Queues a command for the account's actor, and returns at once. The result of a request arrives
   * at its reply; a notification has none, and may be lost.
   *
   * <p>Called on any thread. The command is delivered at most once, but the caller's retry may send
   * an equal one.
   */
  void deliver(Id account, AccountCommand.Sent command);
}
