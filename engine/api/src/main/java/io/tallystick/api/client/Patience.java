package io.tallystick.api.client;

/** Decides how long a request waits for another node. */
@FunctionalInterface
public interface Patience {
  /**
   * Called on the connection's thread, first after a second and then ten times a second, until the
   * response or its stream has ended. True fails the request and closes its connection.
   */
  boolean hasEnded(long waitedMs);
}
