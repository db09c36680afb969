package io.tallystick.program.cli;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gets a server's path of requests compiled before it reports that it is ready. A failed warm-up
 * never fails the start.
 */
public final class WarmUp {
  /** As for a node: {@code off}, or the longest duration, such as {@code 5s}. */
  private static final String VARIABLE = "TALLYSTICK_WARM_UP";

  private static final Pattern DURATION = Pattern.compile("([0-9]{1,9}) *(s|ms|)");
  private static final long USUAL_MS = 9_000;
  private static final long LONGEST_MS = 60_000;

  /** Of a round's time. A compiler that works for less has compiled what matters. */
  private static final int QUIET_PERCENT = 10;

  private WarmUp() {}

  /**
   * Repeats a round until the compiler is quiet or the time is up.
   *
   * @param round sends requests for about a second to a copy of the server, which must reach
   *     neither the ledger's books nor the server's metrics
   */
  public static void run(ProgramContext context, ServerLog log, Runnable round) {
    long limitMs = limitMs(context.environment().getOrDefault(VARIABLE, ""));
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    if (limitMs == 0 || compiler == null || !compiler.isCompilationTimeMonitoringSupported()) {
      return;
    }
    log.log("warming up (" + VARIABLE + "=off skips this)", log.event("warming_up"));
    long beganNs = System.nanoTime();
    try {
      boolean isQuiet = false;
      while (!isQuiet && msSince(beganNs) < limitMs) {
        long roundNs = System.nanoTime();
        long compiledMs = compiler.getTotalCompilationTime();
        round.run();
        long compilingMs = compiler.getTotalCompilationTime() - compiledMs;
        isQuiet = 100 * compilingMs < QUIET_PERCENT * msSince(roundNs);
      }
    } catch (RuntimeException failure) {
      String text = "the warm-up failed; starting without it: " + Failures.line(failure);
      log.log(text, log.event("warming_up").put("message", text));
    }
    // Now, so that no request waits while the warm-up's objects are collected.
    System.gc();
  }

  /** Any other text stands for the usual duration, since a node reads more units. */
  static long limitMs(String setting) {
    Matcher duration = DURATION.matcher(setting.strip());
    if (!duration.matches()) {
      return setting.equals("off") ? 0 : USUAL_MS;
    }
    long unitMs = duration.group(2).equals("s") ? 1_000 : 1;
    return Math.min(LONGEST_MS, Long.parseLong(duration.group(1)) * unitMs);
  }

  private static long msSince(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime).toMillis();
  }
}
