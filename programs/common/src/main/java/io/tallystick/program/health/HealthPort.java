package io.tallystick.program.health;

import static io.tallystick.program.http.BoundedServer.send;

import com.sun.net.httpserver.HttpExchange;
import io.tallystick.base.CommonError;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.program.http.BoundedServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Serves a program's health and metrics like a node's health port: plain HTTP, no credentials. */
public final class HealthPort implements AutoCloseable {
  private static final String JSON = "application/json";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private final BoundedServer server;
  private final ProgramHealth health;
  private final ScheduledExecutorService timers =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("health-probe"));

  /**
   * Starts listening.
   *
   * @param probe a request to the ledger, which fails if the program cannot work with it
   * @param deadline for a client to send its request and read the response
   * @throws TallystickException {@code port_in_use} (UNAVAILABLE)
   */
  HealthPort(InetSocketAddress address, ProgramHealth health, Runnable probe, Duration deadline) {
    this.health = health;
    try {
      server = new BoundedServer(address, Optional.empty());
    } catch (IOException e) {
      throw CommonError.PORT_IN_USE.error(
          "cannot listen on %s:%d (%s): change --health-port or --health-host"
              .formatted(address.getHostString(), address.getPort(), e.getMessage()),
          e);
    }
    server.start(this::answer, deadline);
    timers.scheduleWithFixedDelay(
        () -> health.probe(probe),
        0,
        ProgramHealth.BETWEEN_PROBES.toMillis(),
        TimeUnit.MILLISECONDS);
  }

  int port() {
    return server.port();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!Set.of("GET", "HEAD").contains(exchange.getRequestMethod())) {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        send(exchange, 405, JSON, "{\"status\":\"method_not_allowed\"}");
        return;
      }
      switch (exchange.getRequestURI().getPath()) {
        case "/health/live" -> send(exchange, 200, JSON, "{\"status\":\"live\"}");
        case "/health/ready" -> state(exchange, "ready", health.notReadyBecause());
        case "/health/active" -> state(exchange, "active", health.notActiveBecause());
        case "/metrics" -> send(exchange, 200, PROMETHEUS, health.metrics());
        default -> send(exchange, 404, JSON, "{\"status\":\"not_found\"}");
      }
    }
  }

  private static void state(HttpExchange exchange, String name, Optional<String> obstacle)
      throws IOException {
    if (obstacle.isEmpty()) {
      send(exchange, 200, JSON, "{\"status\":\"" + name + "\"}");
    } else {
      send(
          exchange,
          503,
          JSON,
          "{\"status\":\"not_" + name + "\",\"detail\":\"" + obstacle.get() + "\"}");
    }
  }

  @Override
  public void close() {
    server.close();
    timers.shutdownNow();
  }
}
