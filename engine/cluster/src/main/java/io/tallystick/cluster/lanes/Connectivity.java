package io.tallystick.cluster.lanes;

import akka.actor.Address;

/** Which other nodes this one can use. Thread-safe, and never blocks. */
public interface Connectivity {
  /** For a node that has no links that could break. */
  Connectivity UNBROKEN =
      new Connectivity() {
        @Override
        public boolean reaches(Address node) {
          return true;
        }

        @Override
        public boolean reachesLeader() {
          return true;
        }

        @Override
        public boolean reachesAll() {
          return true;
        }
      };

  /** Whether short messages reach a node, and its responses come back. */
  boolean reaches(Address node);

  /** Whether this node leads, or can forward bodies to the leader. */
  boolean reachesLeader();

  /** Whether this node {@link #reaches} every other replica. */
  boolean reachesAll();
}
