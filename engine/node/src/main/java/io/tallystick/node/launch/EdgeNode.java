package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.http.Listener;
import io.tallystick.node.NodeExit;
import io.tallystick.node.RunningNode;
import io.tallystick.node.gateway.ServedEdge;
import io.tallystick.storage.lifecycle.Teardown;
import java.net.URI;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A running node without a replica: HTTP and its dependencies, with nothing on disk. */
final class EdgeNode implements RunningNode {
  private final Teardown teardown = new Teardown();
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Null until the HTTP port is open. */
  private volatile URI url;

  private EdgeNode() {}

  /** Starts the parts; if one fails, stops those already started. */
  static EdgeNode start(Consumer<EdgeNode> parts) {
    EdgeNode node = new EdgeNode();
    try {
      parts.accept(node);
      return node;
    } catch (RuntimeException | Error problem) {
      node.teardown.run();
      throw problem;
    }
  }

  /** Registers a part to be stopped with the node, before those registered earlier. */
  void stopLater(String name, AutoCloseable part) {
    teardown.add(name, part);
  }

  /** Takes over the running HTTP server, and opens the health port. */
  void serve(
      ActorSystem<Void> system, NodeHttp http, ServedEdge edge, PrometheusMeterRegistry registry) {
    teardown.add("http", () -> NodeHttp.closed(system, edge.stop(), "HTTP to stop"));
    http.serveHealth(system, Listener::bind, edge.state(), registry, teardown);
    url = http.url(edge.address().getPort());
  }

  /**
   * Waits up to {@code ms} for a condition while the node is running; returns whether it was met.
   */
  boolean cameTrue(BooleanSupplier condition, long msMax) {
    return StartWait.until(condition, msMax, stopped);
  }

  @Override
  public URI url() {
    return url;
  }

  @Override
  public int awaitStop() throws InterruptedException {
    stopped.await();
    return NodeExit.STOPPED;
  }

  @Override
  public void close() {
    stopped.countDown();
    teardown.run();
  }
}
