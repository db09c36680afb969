package io.tallystick.load.driver;

import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/**
 * The URLs of a run, numbered from 0, and which of them its connections avoid. A node is avoided
 * from a failure until it reports that it is ready. Thread-safe.
 */
final class Routes {
  private final List<URI> urls;
  private final AtomicIntegerArray avoided;

  Routes(List<URI> urls) {
    this.urls = List.copyOf(urls);
    this.avoided = new AtomicIntegerArray(urls.size());
  }

  int size() {
    return urls.size();
  }

  URI url(int node) {
    return urls.get(node);
  }

  /** The node of a connection while no node has failed. */
  int home(int connection) {
    return connection % urls.size();
  }

  boolean isAvoided(int node) {
    return avoided.get(node) == 1;
  }

  /**
   * Avoids a node and returns another. The connections of a failed node are divided among the rest;
   * if all have failed, a connection tries each in turn.
   */
  int leave(int node, int connection) {
    avoided.set(node, 1);
    int[] usable = IntStream.range(0, size()).filter(other -> !isAvoided(other)).toArray();
    return usable.length == 0 ? (node + 1) % size() : usable[connection / size() % usable.length];
  }

  /** The node is ready again, so its connections return. */
  void recovered(int node) {
    avoided.set(node, 0);
  }
}
