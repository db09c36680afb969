package io.tallystick.cli;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.process.Ports;
import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.cli.cluster.NodeView;
import io.tallystick.cli.cluster.demo.ClusterActions;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Three endpoints of one {@link FakeServer}. The leader can be killed; another takes over after the
 * duration of an election, and until then all return {@code no_leader}.
 */
public final class FakeCluster implements ClusterActions, AutoCloseable {
  private static final long ELECTION_MS = 300;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final FakeServer state = FakeServer.start();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<HttpServer> doors = new ArrayList<>();
  private final AtomicInteger lostBodies = new AtomicInteger();
  private volatile CountDownLatch callersMissing = new CountDownLatch(0);
  private volatile int leader = 1;
  private volatile int dead;
  private volatile long electedNanos = System.nanoTime();

  /** Whether bodies shortly before the kill are acknowledged without taking effect. */
  public volatile boolean losing;

  /** Number of callers that keep submitting during a kill, each one body at a time. */
  public volatile int callers;

  public FakeCluster() {
    for (int node = 1; node <= 3; node++) {
      // Outside the ephemeral range, so that the port is still free for a restart.
      doors.add(open(node, Ports.free(0)));
    }
  }

  private HttpServer open(int node, int port) {
    try {
      HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
      http.setExecutor(threads);
      http.createContext("/", exchange -> pass(exchange, node));
      http.start();
      return http;
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  private void pass(HttpExchange exchange, int node) throws IOException {
    try (exchange) {
      respond(exchange, exchange.getRequestBody().readAllBytes(), node).sendTo(exchange);
    }
  }

  private FakeAnswer respond(HttpExchange exchange, byte[] body, int node) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (path.equals("/v1/status")) {
      return FakeAnswer.json(
          state
              .read(path)
              .put("node", Integer.toString(node))
              .put("role", node == leader ? "leader" : "follower"));
    }
    boolean submits = path.equals("/v1/transfers");
    if (submits && (leader == dead || System.nanoTime() - electedNanos < 0)) {
      callersMissing.countDown();
      awaitCallers();
      return FakeAnswer.problem(503, "no_leader", null, null, "an election");
    }
    if (submits && losing) {
      lostBodies.incrementAndGet();
      return new FakeAnswer(200, "application/vnd.tallystick.results", new byte[0]);
    }
    return state.respond(exchange, body);
  }

  private void awaitCallers() {
    await().atMost(PATIENCE).until(() -> callersMissing.getCount() == 0);
  }

  public FakeServer state() {
    return state;
  }

  private URI url(int node) {
    return URI.create("http://127.0.0.1:" + doors.get(node - 1).getAddress().getPort());
  }

  @Override
  public ClusterView look() {
    List<NodeView> nodes = new ArrayList<>();
    for (int node = 1; node <= 3; node++) {
      nodes.add(
          node == dead
              ? new NodeView(node, url(node), 0, null, "its process has ended")
              : new NodeView(
                  node,
                  url(node),
                  1,
                  StatusDocument.of(new ApiClient(url(node)).get("/v1/status")),
                  ""));
    }
    return new ClusterView(nodes);
  }

  @Override
  public ClientOptions options(URI node) {
    return ClientOptions.of(node);
  }

  @Override
  public void kill(int node) {
    if (losing) {
      // One caller has then sent two bodies, so it has recorded the first as acknowledged.
      int enough = lostBodies.get() + callers + 1;
      await().atMost(PATIENCE).until(() -> lostBodies.get() >= enough);
    }
    losing = false;
    // Once all callers wait here, no late acknowledgement can fall into the election.
    callersMissing = new CountDownLatch(callers);
    dead = node;
    awaitCallers();
    doors.get(node - 1).stop(0);
    electedNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ELECTION_MS);
    leader = node % 3 + 1;
  }

  @Override
  public void restart(int node) {
    doors.set(node - 1, open(node, doors.get(node - 1).getAddress().getPort()));
    dead = 0;
  }

  @Override
  public void close() {
    doors.forEach(door -> door.stop(0));
    threads.shutdownNow();
    state.close();
  }
}
