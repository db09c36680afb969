package io.tallystick.load.compare;

import io.tallystick.load.error.LoadError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Summary that pgbench prints at its end.
 *
 * @param transactions committed transactions
 * @param failed failed transactions
 * @param perSecond committed transactions per second, without the time to connect
 */
record PgBenchOutput(long transactions, long failed, double perSecond) {
  private static final Pattern TRANSACTIONS =
      Pattern.compile("number of transactions actually processed: (\\d+)");
  private static final Pattern FAILED = Pattern.compile("number of failed transactions: (\\d+)");
  private static final Pattern PER_SECOND =
      Pattern.compile("tps = ([0-9.]+) \\((?:without initial|excluding) connection");

  /**
   * Parses the output. Before version 15, pgbench does not count failures: it stops at the first
   * one.
   */
  static PgBenchOutput of(String text) {
    Matcher failed = FAILED.matcher(text);
    return new PgBenchOutput(
        Long.parseLong(found(TRANSACTIONS, text)),
        failed.find() ? Long.parseLong(failed.group(1)) : 0,
        Double.parseDouble(found(PER_SECOND, text)));
  }

  private static String found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw LoadError.PGBENCH_NOT_UNDERSTOOD.error("pgbench printed: " + text);
    }
    return matcher.group(1);
  }
}
