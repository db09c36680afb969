package io.tallystick.account.actor;

import io.tallystick.account.AccountCommand;
import io.tallystick.protocol.Id;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The routers registered by the account actors of this node. A caller may still use a router while
 * its actor stops; at worst, a few more transfers than permitted are then in flight.
 */
final class TransferRouters {
  private final ConcurrentMap<Id, TransferRouter> routers = new ConcurrentHashMap<>();

  void register(Id account, TransferRouter router) {
    routers.put(account, router);
  }

  /** Removes a router, unless the account already has a new one. */
  void remove(Id account, TransferRouter router) {
    routers.remove(account, router);
  }

  /** Routes a transfer; returns false if this needs the account's actor. */
  boolean pass(Id account, AccountCommand.Submit submit) {
    TransferRouter router = routers.get(account);
    return router != null && router.pass(submit);
  }

  /** When an account was last used; now if its actor is only starting. */
  long usedAtNanos(Id account) {
    TransferRouter router = routers.get(account);
    return router == null ? System.nanoTime() : router.usedAtNanos();
  }
}
