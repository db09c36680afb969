package io.tallystick.campaign.group;

import java.io.IOException;

/**
 * A fault that can be injected into a running group.
 *
 * @param name on the command line and in the report
 * @param needs its precondition
 */
record GroupFault(String name, Needs needs, Strike strike) {
  enum Needs {
    NOTHING,
    CASSANDRA,
    SMALL_DISK
  }

  /**
   * Injects the fault under load and repairs it. The nodes that it ended run again when it returns.
   */
  @FunctionalInterface
  interface Strike {
    /**
     * @return description of the injected fault
     */
    String on(GroupBench bench) throws IOException;
  }
}
