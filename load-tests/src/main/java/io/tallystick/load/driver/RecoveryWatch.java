package io.tallystick.load.driver;

import io.tallystick.load.process.Sleep;
import java.net.URI;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Checks the readiness of avoided nodes, so that the load is spread evenly again after a restart
 * and no measured request has to wait for a node that is still silent.
 */
record RecoveryWatch(Routes routes, Predicate<URI> isReady, BooleanSupplier isOver)
    implements Runnable {
  private static final long EVERY_MS = 250;

  @Override
  public void run() {
    while (!isOver.getAsBoolean()) {
      for (int node = 0; node < routes.size(); node++) {
        if (routes.isAvoided(node) && isReady.test(routes.url(node))) {
          routes.recovered(node);
        }
      }
      Sleep.forMs(EVERY_MS);
    }
  }
}
