package io.tallystick.account.door;

import io.tallystick.account.AccountCommand;
import io.tallystick.protocol.Id;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The doors opened by the account actors of this node. A caller may still use a door while its
 * actor stops; at worst, a few more transfers than permitted are then in flight.
 */
final class OpenDoors {
  private final ConcurrentMap<Id, AccountDoor> doors = new ConcurrentHashMap<>();

  void open(Id account, AccountDoor door) {
    doors.put(account, door);
  }

  /** Removes a door, unless the account already has a new one. */
  void close(Id account, AccountDoor door) {
    doors.remove(account, door);
  }

  /** Routes a transfer; returns false if this needs the account's actor. */
  boolean pass(Id account, AccountCommand.Submit submit) {
    AccountDoor door = doors.get(account);
    return door != null && door.pass(submit);
  }

  /** When an account was last used; now if its actor is only starting. */
  long usedAtNanos(Id account) {
    AccountDoor door = doors.get(account);
    return door == null ? System.nanoTime() : door.usedAtNanos();
  }
}
