package io.tallystick.campaign.crash;

import java.util.random.RandomGenerator;

/** Target of a round's SIGKILL. */
public enum KillKind {
  NODE,
  /** The Cassandra child process; the node keeps running. */
  CASSANDRA,
  /** Both at the same time. */
  BOTH,
  /** The node, and again during its restart. */
  NODE_TWICE;

  boolean killsNode() {
    return this != CASSANDRA;
  }

  /** A random kind; the node alone in half of the cases. */
  static KillKind mixed(RandomGenerator random) {
    int choice = random.nextInt(8);
    if (choice < 3) {
      return NODE;
    }
    if (choice < 4) {
      return NODE_TWICE;
    }
    return choice < 6 ? CASSANDRA : BOTH;
  }
}
