package io.tallystick.cluster.membership;

import akka.actor.Address;
import java.util.Set;

/**
 * Nodes to which this one introduces itself. They pass the introduction on, so the list need not be
 * complete.
 */
@FunctionalInterface
public interface ClusterMembers {
  /** Addresses of their actor systems. Must not block. */
  Set<Address> others();
}
