package io.tallystick.cluster.lookup;

import akka.actor.Address;

/** The node that answers lookups. Called for every question, so it must not block. */
@FunctionalInterface
public interface LookupTarget {
  /** A node with a replica, preferably the leader; null if there is none. */
  Node node();

  /**
   * A node with a replica.
   *
   * @param address of its actor system
   * @param history of its group
   */
  record Node(Address address, long history) {}
}
