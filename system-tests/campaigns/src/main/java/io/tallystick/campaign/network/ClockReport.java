package io.tallystick.campaign.network;

import io.tallystick.load.process.Gauges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What a node shows while two of the three clocks are right.
 *
 * @param response status and error code of a signed request, such as {@code 503 clock_differs}
 */
record ClockReport(boolean ready, String response, NodeMetrics metrics) {
  private static final String OFFSET = "tallystick_clock_offset_seconds";
  private static final String AGREED = "tallystick_clock_agreed";
  private static final long ERROR_SECONDS_MAX = 5;

  /**
   * @param offset of this node's clock; zero if it is right
   */
  List<String> findings(Duration offset) {
    boolean right = offset.isZero();
    List<String> findings = new ArrayList<>();
    if (ready != right) {
      findings.add(ready ? "is ready" : "is not ready");
    }
    if (!response.equals(right ? "200" : "503 clock_differs")) {
      findings.add("answers a signed request with " + response);
    }
    double shown = Gauges.value(metrics.text(), OFFSET).orElse(Double.NaN);
    if (Double.isNaN(shown) || Math.abs(shown - (double) offset.toSeconds()) > ERROR_SECONDS_MAX) {
      findings.add("reports " + OFFSET + " " + shown);
    }
    if (right && Gauges.value(metrics.text(), AGREED).orElse(0) != 1) {
      findings.add("does not report " + AGREED + " 1");
    }
    return findings;
  }
}
