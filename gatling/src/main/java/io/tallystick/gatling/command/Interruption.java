package io.tallystick.gatling.command;

import java.util.List;
import java.util.Optional;
import sun.misc.Signal;

/**
 * Ctrl-C and SIGTERM. During a run the first signal ends only the load, so that the command still
 * writes the report and then stops its servers. At any other time, and on a second signal, the
 * process exits at once. Thread-safe.
 *
 * <p>A shutdown hook cannot do this: the hooks that stop the node and delete the run's files would
 * run at the same time.
 */
final class Interruption {
  private static final int SIGNAL_EXIT_BASE = 128;

  private Optional<Runnable> stopLoad = Optional.empty();
  private int exitCode;

  /** Takes over the signals of this process. */
  static Interruption ofProcess() {
    Interruption interruption = new Interruption();
    for (String name : List.of("INT", "TERM")) {
      try {
        Signal.handle(
            new Signal(name),
            signal -> {
              int code = SIGNAL_EXIT_BASE + signal.getNumber();
              if (!interruption.cutShort(code)) {
                System.exit(code);
              }
            });
      } catch (IllegalArgumentException reserved) {
        // With -Xrs the JVM leaves the signals to the operating system.
        break;
      }
    }
    return interruption;
  }

  /**
   * Ends the load of the current run. Returns false if there is none, or if it was ended before.
   */
  synchronized boolean cutShort(int code) {
    if (stopLoad.isEmpty() || exitCode != 0) {
      return false;
    }
    exitCode = code;
    stopLoad.get().run();
    return true;
  }

  synchronized void loadBegins(Runnable stop) {
    stopLoad = Optional.of(stop);
  }

  /** Returns the exit code of the signal that arrived during the run, or 0. */
  synchronized int runEnds() {
    stopLoad = Optional.empty();
    return exitCode;
  }

  /** The exit code of a command that was cut short, or 0. */
  synchronized int exitCode() {
    return exitCode;
  }
}
