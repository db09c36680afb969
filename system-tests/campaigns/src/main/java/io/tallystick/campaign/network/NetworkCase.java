package io.tallystick.campaign.network;

import java.io.IOException;
import java.util.Set;

/**
 * A fault, and what it may cost.
 *
 * @param exposed the node that the acceptor and the import try first
 * @param removable the nodes of which one may restart: those that a leader may be unable to reach,
 *     and the ends of a link that blocks a join
 * @param longHistory whether it requires a {@link LongHistory}
 */
record NetworkCase(
    String name,
    Limits limits,
    Role exposed,
    Set<Role> removable,
    boolean longHistory,
    Script script) {
  sealed interface Script {}

  /**
   * Begins a fault, which then lasts while a bank's transfers are imported. Pauses count from its
   * return.
   */
  @FunctionalInterface
  non-sealed interface Strike extends Script {
    void with(Faults faults) throws IOException;
  }

  /** Runs a fault that has its own schedule, up to the healing. */
  @FunctionalInterface
  non-sealed interface Course extends Script {
    /** Returns the reading of {@link System#nanoTime()} from which pauses count. */
    long run(Scene scene) throws IOException;
  }

  boolean imports() {
    return script instanceof Strike;
  }
}
