package io.tallystick.campaign.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.load.driver.DriverFigures;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/**
 * A run of the load driver against a running node.
 *
 * @param scenario one of the driver's
 * @param seconds duration
 * @param drainSeconds how long the journal may take to catch up afterwards
 * @param seed of the requests; must differ for each run on the same ledger
 */
record DrivenLoad(String scenario, int seconds, int drainSeconds, long seed) {
  /**
   * Runs the driver.
   *
   * @param pid the process whose resource usage is reported with the results
   * @return the driver's results
   * @throws io.tallystick.base.TallystickException as {@link DriverFigures#ofAllCreated}
   */
  JsonNode on(URI url, long pid) throws IOException {
    return DriverFigures.ofAllCreated(
        List.of(
            "--url=" + url,
            "--server-pid=" + pid,
            "--scenario=" + scenario,
            "--seconds=" + seconds,
            "--warm-up=0",
            "--drain=" + drainSeconds,
            "--seed=" + seed),
        "");
  }
}
