package io.tallystick.node.launch;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.RestartPorts;
import io.tallystick.api.http.KeptPort;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts a replica's restarts within its process, and keeps its ports open during them. */
final class Restarts implements AutoCloseable {
  private final AtomicLong count = new AtomicLong();
  private final KeptPort apiPort;
  private final KeptPort healthPort;

  Restarts(NodeHttp http) {
    PrometheusMeterRegistry meanwhile = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    Gauge.builder("tallystick.ready", () -> 0)
        .description("0 while the node restarts")
        .register(meanwhile);
    bind(meanwhile);
    this.apiPort = RestartPorts.api(http.settings().binding());
    this.healthPort = RestartPorts.health(meanwhile);
  }

  ProcessParts process() {
    return new ProcessParts(apiPort, healthPort, this::bind, NodeSecurity::gate, NodeSystem::start);
  }

  void count() {
    count.incrementAndGet();
  }

  private void bind(MeterRegistry registry) {
    FunctionCounter.builder("tallystick.restarts", count, AtomicLong::get)
        .description("Restarts of the node within its process")
        .register(registry);
  }

  @Override
  public void close() {
    CompletableFuture.allOf(
            apiPort.close().toCompletableFuture(), healthPort.close().toCompletableFuture())
        .completeOnTimeout(null, NodeHttp.HTTP_S_MAX, TimeUnit.SECONDS)
        .join();
  }
}
