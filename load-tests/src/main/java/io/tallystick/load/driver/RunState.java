package io.tallystick.load.driver;

import io.tallystick.load.common.LongestPause;
import java.net.URI;
import java.util.List;

/** What all connections of one run share. Every part is thread-safe. */
record RunState(Routes routes, LongestPause pause, Interruption interruption) {
  static RunState of(List<URI> urls, Interruption interruption) {
    return new RunState(new Routes(urls), new LongestPause(System::nanoTime), interruption);
  }
}
