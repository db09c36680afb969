package io.tallystick.system;

import io.tallystick.node.RunningNode;
import java.net.URI;

/** A node in a process of the built package. */
record LaunchedNode(Running process, URI url) implements RunningNode {
  @Override
  public int awaitStop() {
    return process.awaitEnd().exitCode();
  }

  @Override
  public void close() {
    try (process) {
      process.stop();
    }
  }
}
