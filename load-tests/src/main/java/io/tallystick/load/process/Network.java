package io.tallystick.load.process;

import java.util.List;

/** How the nodes of a group reach each other. */
public interface Network {
  /** Directly, over the loopback interface. */
  Network LOOPBACK = node -> "127.0.0.1";

  /** The host by which all nodes know a node. */
  String host(int node);

  /** JVM options that a node requires to resolve these hosts. */
  default List<String> javaOptions(int node) {
    return List.of();
  }
}
