package io.tallystick.cluster.lanes;

import akka.actor.Address;
import java.util.Optional;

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
        public Optional<Address> leader() {
          return Optional.empty();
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

  /** The Raft leader's node, which may be this one; empty while it is unknown here. */
  Optional<Address> leader();

  /** Whether this node leads, or can forward bodies to the leader. */
  boolean reachesLeader();

  /** Whether this node {@link #reaches} every other replica. */
  boolean reachesAll();
}
