package io.tallystick.api.status;

import java.util.Optional;

/**
 * The response to {@code /health/live} and {@code /health/ready}.
 *
 * @param role of a ready node; missing on the health port
 * @param detail why the node is not ready; only on the health port, since the API returns a problem
 */
public record HealthDocument(String status, Optional<String> role, Optional<String> detail) {
  public static final HealthDocument LIVE = of("live");

  public static HealthDocument of(String status) {
    return new HealthDocument(status, Optional.empty(), Optional.empty());
  }

  public static HealthDocument ready(String role) {
    return new HealthDocument("ready", Optional.of(role), Optional.empty());
  }

  public static HealthDocument notReady(String because) {
    return new HealthDocument("not_ready", Optional.empty(), Optional.of(because));
  }
}
