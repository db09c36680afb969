package io.tallystick.load.compare;

import io.tallystick.load.error.LoadError;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Output of {@code tigerbeetle benchmark} (src/tigerbeetle/benchmark_load.zig).
 *
 * @param perSecond acknowledged transfers per second
 * @param p50Ms median time of a batch in whole ms; NaN if it is not reported
 * @param p99Ms 99th percentile of batch times in whole ms; NaN if it is not reported
 */
record TigerBeetleOutput(double perSecond, double p50Ms, double p99Ms) {
  private static final Pattern ACCEPTED = Pattern.compile("load accepted\\s*=\\s*(\\d+) tx/s");

  static TigerBeetleOutput of(String text) {
    Matcher accepted = ACCEPTED.matcher(text);
    if (!accepted.find()) {
      throw LoadError.TIGERBEETLE_NOT_UNDERSTOOD.error("tigerbeetle printed: " + text);
    }
    return new TigerBeetleOutput(
        Double.parseDouble(accepted.group(1)),
        latency(text, 50).orElse(Double.NaN),
        latency(text, 99).orElse(Double.NaN));
  }

  private static OptionalDouble latency(String text, int percent) {
    Matcher found =
        Pattern.compile("batch latency p" + percent + "\\s*=\\s*(\\d+) ms").matcher(text);
    return found.find()
        ? OptionalDouble.of(Double.parseDouble(found.group(1)))
        : OptionalDouble.empty();
  }
}
