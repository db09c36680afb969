package io.tallystick.api;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.BriefConnections;
import io.tallystick.api.http.KeptPort;
import io.tallystick.api.http.Problem;
import io.tallystick.api.http.Response;
import io.tallystick.pipeline.error.RingError;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/** Ports that respond while their node restarts within its process: it is live, but not ready. */
public final class RestartPorts {
  private static final String REASON = "the node is stopping or restarting";
  private static final long RETRY_MS = 1_000;

  private RestartPorts() {}

  /**
   * @param registry source of {@code /metrics} during a restart
   */
  public static KeptPort health(PrometheusMeterRegistry registry) {
    return port(
        path -> HealthServer.answer(path, () -> Optional.of(REASON), registry), Optional.empty());
  }

  /** Refuses every request but the liveness probe with 503. */
  public static KeptPort api(ApiSettings.Binding binding) {
    Response refusal = Problem.from(RingError.STARTING.retry(REASON, RETRY_MS)).toResponse();
    return port(
        path -> path.equals(HealthServer.LIVE) ? HealthServer.live() : refusal, binding.tls());
  }

  private static KeptPort port(
      Function<String, Response> answers, Optional<Supplier<SSLEngine>> tls) {
    return new KeptPort(new BriefConnections(answers, tls, HealthServer.BOUNDS));
  }
}
