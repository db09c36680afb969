package io.tallystick.cli.cluster.demo;

import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.client.ClientOptions;
import java.net.URI;

/** The demonstration's operations on a cluster; tests use a fake. */
public interface ClusterActions {
  /** The state of the nodes. */
  ClusterView look();

  void kill(int node);

  /** Starts a killed node and returns once it has caught up. */
  void restart(int node);

  /** The options, with any credentials, for requests to a node. */
  ClientOptions options(URI node);
}
