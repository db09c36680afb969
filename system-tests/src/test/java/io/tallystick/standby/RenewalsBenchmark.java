package io.tallystick.standby;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The daily jobs of a scheme with one sale a day: two days without renewals, and then {@code
 * -Drenewals.days} with those of one program.
 */
class RenewalsBenchmark {
  private static final int DAYS = Integer.getInteger("renewals.days", 5);

  @TempDir Path folder;

  @Test
  void printsTheCostOfEachDay() throws IOException {
    try (RenewedScheme scheme = new RenewedScheme(folder)) {
      for (int day = 1; day <= 2 + DAYS; day++) {
        scheme.clear("10.00");
        long before = scheme.storedBytes();
        scheme.renew(day <= 2 ? 0 : RenewedScheme.RENEWALS_A_DAY);
        System.out.printf("day %d: renewals add %,d bytes%n", day, scheme.storedBytes() - before);
        for (String job :
            List.of(
                "cards window close",
                "cards window report " + day,
                "cards posting check",
                "cards position list",
                "status",
                "verify --without-cassandra --data " + scheme.node.data())) {
          scheme.requests.set(0);
          long beganNs = System.nanoTime();
          scheme.run(job);
          System.out.printf(
              "  %,7d ms %,6d requests  %.26s%n",
              (System.nanoTime() - beganNs) / 1_000_000, scheme.requests.get(), job);
        }
      }
    }
  }
}
