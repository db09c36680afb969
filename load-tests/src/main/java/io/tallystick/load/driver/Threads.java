package io.tallystick.load.driver;

import io.tallystick.base.CommonError;

/** Waiting for threads without checked exceptions. */
final class Threads {
  private Threads() {}

  static void join(Thread... threads) {
    for (Thread thread : threads) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw CommonError.INTERRUPTED.error("interrupted", e);
      }
    }
  }
}
