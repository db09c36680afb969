package io.tallystick.storage.lifecycle;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops components in the reverse order of their start, even if one of them fails to stop. */
public final class Teardown {
  private static final Logger LOG = LoggerFactory.getLogger(Teardown.class);

  /** A restart waits for a slower step. Only a debug line: the test kit must log nothing. */
  private static final long SLOW_MS = 500;

  private record Step(String name, AutoCloseable close) {}

  private final ArrayDeque<Step> steps = new ArrayDeque<>();

  public synchronized void add(String name, AutoCloseable close) {
    steps.push(new Step(name, close));
  }

  /** Stops the remaining components; a second call does nothing. */
  public synchronized void run() {
    while (!steps.isEmpty()) {
      Step step = steps.pop();
      long beganNanos = System.nanoTime();
      try {
        step.close.close();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      } catch (Exception problem) {
        LOG.warn("{} did not stop cleanly", step.name, problem);
      }
      long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
      if (tookMs >= SLOW_MS) {
        LOG.debug("stopping {} took {} ms", step.name, tookMs);
      }
    }
  }
}
