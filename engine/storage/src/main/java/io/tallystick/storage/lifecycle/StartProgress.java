package io.tallystick.storage.lifecycle;

/** Receives descriptions of what a starting node is waiting for. */
@FunctionalInterface
public interface StartProgress {
  /** A short line without a line end, such as {@code "waiting for Cassandra on 127.0.0.1:9142"}. */
  void step(String text);

  /**
   * Drops the process's log until the result is run. The lines of a warm-up's temporary nodes would
   * pass for those of the real one.
   */
  default Runnable muteLog() {
    return () -> {};
  }
}
