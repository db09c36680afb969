package io.tallystick.persistence.childprocess;

/**
 * Reports the progress of the child's start; called from the starting thread, a few times per
 * second.
 */
@FunctionalInterface
public interface StartProgress {
  StartProgress SILENT = (phase, elapsedMs) -> {};

  /** Called regularly during the start, and once with {@link Phase#READY}. */
  void at(Phase phase, long elapsedMs);

  enum Phase {
    /** Ending a process left behind by an earlier node. */
    ENDING_ORPHAN,
    /** The process has started but not written to its log yet. */
    STARTING_JVM,
    OPENING_TABLES,
    /** Replaying the commit log of an earlier run. */
    REPLAYING,
    /** Joining its own single-node ring and opening its ports. */
    JOINING,
    /** CQL responds. */
    READY
  }
}
