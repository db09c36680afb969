package io.tallystick.client;

import java.io.IOException;
import java.net.URI;

/** The client ended an attempt before its timeout, because another one is likely to succeed. */
final class Silence extends IOException {
  private static final long serialVersionUID = 1;

  private final boolean isOfNode;

  private Silence(String message, boolean isOfNode) {
    super(message);
    this.isOfNode = isOfNode;
  }

  static Silence ofNode(URI readyNode) {
    return new Silence("the node is silent or not ready, while " + readyNode + " is ready", true);
  }

  static Silence ofConnection(long quietMs) {
    return new Silence("nothing arrived for " + quietMs + " ms", false);
  }

  /** False if only the connection is suspected. */
  boolean isOfNode() {
    return isOfNode;
  }
}
