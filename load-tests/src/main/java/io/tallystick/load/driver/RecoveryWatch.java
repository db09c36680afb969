package io.tallystick.load.driver;

import java.net.URI;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Checks the readiness of avoided nodes, so that the load is spread evenly again after a restart
 * and no measured request has to wait for a node that is still silent.
 */
final class RecoveryWatch implements Runnable {
  private static final long EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final RunState state;
  private final Predicate<URI> isReady;
  private final Window window;

  RecoveryWatch(RunState state, Predicate<URI> isReady, Window window) {
    this.state = state;
    this.isReady = isReady;
    this.window = window;
  }

  @Override
  public void run() {
    Routes routes = state.routes();
    while (state.interruption().sleepUntil(System.nanoTime() + EVERY_NANOS)
        && !window.over(System.nanoTime())) {
      for (int node = 0; node < routes.size(); node++) {
        if (routes.isAvoided(node) && isReady.test(routes.url(node))) {
          routes.recovered(node);
        }
      }
    }
  }
}
